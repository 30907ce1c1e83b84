package io.synod.files;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;

/**
 * Keeps files that may still change out of a snapshot. A hard link to one is replaced by a copy,
 * which is right only if the file is still as it was when the snapshot began.
 */
final class ChangingFiles {
  private static final int UNKNOWN = 0;

  private final Disk disk;
  private final Path staging;
  /** By the identity of each file. Never iterated. */
  private final Map<Object, String> versions = new HashMap<>();
  /** The identities of those that the snapshot had linked by then, by their names. */
  private final Map<String, Object> linked = new HashMap<>();

  /** On the machine's thread, before the next command. */
  ChangingFiles(Disk disk, Path staging, FileTree work) throws IOException {
    this.disk = disk;
    this.staging = staging;
    work.files().values().forEach(this::note);
    for (Map.Entry<String, BasicFileAttributes> file : FileTree.of(staging).files().entrySet()) {
      if (namesOf(staging.resolve(file.getKey())) > 1) { // perhaps outside the working directory
        note(file.getValue());
        linked.put(file.getKey(), file.getValue().fileKey());
      }
    }
  }

  private void note(BasicFileAttributes file) {
    if (file.fileKey() != null) {
      versions.put(file.fileKey(), FileTree.version(file));
    }
  }

  private static int namesOf(Path file) throws IOException {
    return file.getFileSystem().supportedFileAttributeViews().contains("unix")
        ? (Integer) Files.getAttribute(file, "unix:nlink", LinkOption.NOFOLLOW_LINKS) : UNKNOWN;
  }

  /** Makes sure that no other name leads to that file of the snapshot. */
  void separate(String name) throws IOException {
    Path file = staging.resolve(name);
    Object identity = Files.readAttributes(file, BasicFileAttributes.class).fileKey();
    if (namesOf(file) == 1 && !Objects.equals(identity, linked.get(name))) {
      return; // a new file may have the identity of a deleted one
    }
    Path copy = Files.copy(
        file, staging.resolveSibling("copy"), StandardCopyOption.REPLACE_EXISTING);
    BasicFileAttributes now = Files.readAttributes(file, BasicFileAttributes.class);
    String before = versions.get(identity);
    if (before != null && !before.equals(FileTree.version(now))) {
      disk.delete(copy);
      throw new IOException(name + " is a link to a file that has changed since the snapshot"
          + " began: copy it in snapshotFiles()");
    }
    disk.move(copy, file);
  }
}
