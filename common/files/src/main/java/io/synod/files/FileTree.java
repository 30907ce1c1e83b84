package io.synod.files;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * What a directory of a state machine contains, at any depth. Names are sorted paths with /
 * between their parts. An entry that vanishes while it is listed is left out.
 *
 * @param files all that is no directory, also symbolic links
 */
record FileTree(SortedMap<String, BasicFileAttributes> files, List<String> directories) {
  static FileTree of(Path root) throws IOException {
    FileTree tree = new FileTree(new TreeMap<>(), new ArrayList<>());
    tree.add(root, "");
    return tree;
  }

  private void add(Path directory, String prefix) throws IOException {
    for (Path entry : Disk.list(directory)) {
      String name = prefix + entry.getFileName();
      try {
        BasicFileAttributes found =
            Files.readAttributes(entry, BasicFileAttributes.class, LinkOption.NOFOLLOW_LINKS);
        if (found.isDirectory()) {
          directories.add(name);
          add(entry, name + "/");
        } else {
          files.put(name, found);
        }
      } catch (NoSuchFileException e) {
        // a database deletes files in the background
      }
    }
  }

  /** Changes when that file is written. */
  static String version(BasicFileAttributes file) {
    return file.size() + " " + file.lastModifiedTime();
  }
}
