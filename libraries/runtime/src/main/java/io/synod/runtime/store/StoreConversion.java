package io.synod.runtime.store;

import io.synod.api.storage.StorageException;
import io.synod.files.Disk;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * Converts the store of a stopped node or host to another storage, in its directory. It keeps its
 * incarnation and all records, so the others see an ordinary restart. {@link Staging} explains
 * why a crash loses nothing.
 */
public final class StoreConversion {

  /**
   * The end of a conversion.
   *
   * @param converted false if the directory had the wanted storage already
   * @param replaced has the former content of the directory, if a storage did not name its files
   */
  public record Result(StoreContent content, boolean converted, Optional<Path> replaced) {}

  private final StoreLayout layout;
  private final Stores from;
  private final Stores to;
  private final Path directory;
  private final Disk disk;

  /** Converts the directory of a node from one storage to the other. */
  public StoreConversion(Stores from, Stores to, Path directory, Disk disk) {
    this(new NodeLayout(), from, to, directory, disk);
  }

  /** The same for a directory with that layout. */
  public StoreConversion(StoreLayout layout, Stores from, Stores to, Path directory, Disk disk) {
    this.layout = layout;
    this.from = from;
    this.to = to;
    this.directory = directory;
    this.disk = disk;
  }

  /** Blocks. After a crash or a failure, it may be called again. */
  public Result run() throws IOException {
    refuseImpossible();
    if (Staging.existsIn(directory)) {
      try (Staging left = new Staging(directory, disk)) {
        left.settle();
      }
    }
    if (from.plugin().name().equals(to.plugin().name())) {
      return result(contentAt(directory), false);
    }
    StoreLayout.Opened source;
    try {
      source = layout.open(from, disk, directory);
    } catch (StorageException e) {
      return alreadyConverted(e);
    }
    return result(convert(source), true);
  }

  private Result result(StoreContent content, boolean converted) {
    return new Result(content, converted,
        Optional.of(directory.resolve(Staging.REPLACED)).filter(Files::exists));
  }

  private void refuseImpossible() throws IOException {
    for (Stores side : List.of(from, to)) {
      if (!side.plugin().durable()) {
        throw new StorageException("the storage '" + side.plugin().name() + "' keeps nothing when"
            + " its node stops, so no vote can move from or to it: replace the member instead"
            + " (docs/swaps.md)");
      }
    }
    if (Files.isDirectory(directory) && System.getProperty("user.name").equals("root")) {
      for (Path entry : FileTrees.list(directory)) {
        String owner = Files.getOwner(entry, LinkOption.NOFOLLOW_LINKS).getName();
        if (StoreOwners.mayBelongTo(layout.ownFiles(from.plugin()), entry.getFileName().toString())
            && !owner.equals("root")) {
          throw new StorageException(entry + " belongs to the user " + owner + ", who could not"
              + " read files of root: run this command as " + owner);
        }
      }
    }
  }

  private Result alreadyConverted(StorageException sourceRefused) throws StorageException {
    try {
      return result(contentAt(directory), false);
    } catch (IOException e) {
      sourceRefused.addSuppressed(e);
      throw sourceRefused;
    }
  }

  private StoreContent convert(StoreLayout.Opened source) throws IOException {
    // The subdirectory appears while the source is locked, and keeps nodes out from then on.
    try (source; Staging staging = new Staging(directory, disk)) {
      StoreContent content;
      try {
        content = source.copy(to, staging.writing());
        if (!content.isSameAs(contentAt(staging.moveWritten()))) {
          throw new StorageException(
              "the storage '" + to.plugin().name() + "' does not return what was written to it");
        }
        source.close();
        staging.commit(layout.ownFiles(from.plugin()));
      } catch (IOException | RuntimeException e) {
        throw undone(staging, e);
      }
      staging.settle();
      return content;
    }
  }

  private StorageException undone(Staging staging, Exception cause) {
    String outcome = "Run the command again: the node cannot start until then";
    try {
      if (!staging.isCommitted()) {
        staging.settle();
        outcome = "The store is as it was, and the node can start with the storage '"
            + from.plugin().name() + "'";
      }
    } catch (IOException e) {
      cause.addSuppressed(e);
    }
    // Other exceptions tell what has happened by their class.
    boolean sentence = cause instanceof StorageException || cause.getClass() == IOException.class;
    return new StorageException("could not convert " + directory + " ("
        + (sentence ? cause.getMessage() : cause.toString()) + "). " + outcome, cause);
  }

  private StoreContent contentAt(Path place) throws IOException {
    try (StoreLayout.Opened store = layout.open(to, disk, place)) {
      return store.read();
    }
  }
}
