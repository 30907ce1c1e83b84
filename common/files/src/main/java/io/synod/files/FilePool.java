package io.synod.files;

import io.synod.api.storage.StorageException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

/** The files of all snapshots of a store, named by their hashes. One thread changes it. */
public record FilePool(Disk disk, Path root) {
  /** The directory of a state on disk, within that of its store. */
  public static final String NAME = "synod-state";

  private static final String UNNAMED = "new";

  /** That of the store in this directory. Nothing has to exist yet. */
  public static FilePool in(Path store, Disk disk) {
    return new FilePool(disk, store.resolve(NAME));
  }

  /** The same pool under the {@link StoreGuard} of its store. */
  public FilePool guarded() {
    return new FilePool(StoreGuard.over(disk, directory(), name -> !name.equals(UNNAMED)), root);
  }

  public Path directory() {
    return root.resolve("files");
  }

  public void create() throws IOException {
    disk.created(root);
    disk.created(directory());
  }

  /** For links that are needed only as long as a process runs. Each start empties it. */
  public Path reading() {
    return root.resolve("reading");
  }

  public Path of(SnapshotFile file) {
    return directory().resolve(file.hash());
  }

  /** Links files whose content is durable. Their new names are durable on return. */
  public void add(Manifest manifest, Function<SnapshotFile, Path> places) throws IOException {
    Path unnamed = directory().resolve(UNNAMED);
    for (SnapshotFile file : manifest.files()) {
      if (!disk.isSameFile(places.apply(file), of(file))) {
        disk.deleteTree(unnamed);
        disk.link(places.apply(file), unnamed);
        disk.move(unnamed, of(file));
      }
    }
    disk.forceDirectory(directory());
  }

  /** Deletes the files of all other snapshots. */
  void retain(Collection<Manifest> manifests) throws IOException {
    Set<Path> needed = manifests.stream().flatMap(manifest -> manifest.files().stream())
        .map(this::of).collect(Collectors.toSet());
    for (Path file : Disk.list(directory())) {
      if (!needed.contains(file)) {
        disk.deleteTree(file);
      }
    }
  }

  /** Fills the buffer, or reads up to the end of the file. */
  void read(SnapshotFile file, long offset, ByteBuffer into) throws IOException {
    checkLength(file);
    try (FileChannel channel = FileChannel.open(of(file)).position(offset)) {
      int count;
      do {
        count = channel.read(into);
      } while (count > 0);
    }
  }

  void checkLength(SnapshotFile file) throws IOException {
    if (!Files.exists(of(file))) {
      throw damaged(file, "is missing");
    }
    checkLength(file, of(file));
  }

  /** The same for another link of that file. */
  void checkLength(SnapshotFile file, Path link) throws IOException {
    long length = Files.size(link);
    if (length != file.length()) {
      throw damaged(file, "has " + length + " bytes instead of " + file.length());
    }
  }

  /** Reads the whole file. Any thread. */
  public void check(SnapshotFile file) throws IOException {
    checkLength(file);
    if (!disk.matches(of(file), file.hash())) {
      throw damaged(file, "has a wrong checksum");
    }
  }

  /** Finds damage that is older than the hashes, as far as that needs no state machine. */
  public void checkContent(Manifest manifest) throws IOException {
    Map<String, SnapshotFile> files = manifest.byName();
    Optional<RocksManifest.Damage> damage =
        RocksManifest.damageIn(files.keySet(), name -> of(files.get(name)));
    if (damage.isPresent()) {
      throw damaged(files.get(damage.get().file()),
          "has a damaged record at offset " + damage.get().offset());
    }
  }

  StorageException damaged(SnapshotFile file, String how) {
    return damaged(of(file) + " (" + file.name() + ") " + how, null);
  }

  static StorageException damaged(String what, Throwable cause) {
    return new StorageException("the state on disk is damaged: " + what + ". Keep the directory."
        + " Only if the other replicas serve without this one, follow 'Lost disk' in"
        + " docs/repair.md, or in a host move this replica; otherwise see 'Damaged files' there."
        + " If this is a backup, restore another one", cause);
  }
}
