package io.synod.systems;

import java.io.IOException;
import java.nio.channels.Channel;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Map;
import java.util.Set;

/** What the files of another system refuse. All paths are real and absolute. */
enum OtherSystem {
  /**
   * Stricter than the real one, where Java can delete and rename its own open files: a virus
   * scanner or another file system may prevent that, too.
   */
  WINDOWS("Windows 11") {
    @Override
    void open(Path path, Set<? extends OpenOption> options) throws IOException {
      if (Files.isDirectory(path)) {
        throw new AccessDeniedException(path.toString());
      }
      MAC_OS.open(path, options);
    }

    @Override
    void remove(Path path, Map<Channel, Path> opened) throws IOException {
      boolean open = opened.entrySet().stream()
          .anyMatch(file -> file.getKey().isOpen() && file.getValue().startsWith(path));
      boolean mapped = Files.readAllLines(path.resolve("/proc/self/maps")).stream()
          .anyMatch(line -> line.endsWith(" " + path) || line.contains(" " + path + "/"));
      if (open || mapped) {
        throw new FileSystemException(path.toString(), null, open ? "it is open" : "it is mapped");
      }
    }
  },

  MAC_OS("Mac OS X") {
    @Override
    void open(Path path, Set<? extends OpenOption> options) {
      if (isDirect(options)) {
        throw new UnsupportedOperationException("Error setting up DirectIO");
      }
    }
  },

  /** Refuses the reads that the real one may answer from an outdated cache. */
  NFS("Linux") {
    @Override
    void open(Path path, Set<? extends OpenOption> options) throws IOException {
      if (path.getFileName().toString().matches("header|lease|lock-request|(log|run|note)(-.*)?")
          && !options.contains(StandardOpenOption.WRITE) && !isDirect(options)) {
        throw new IOException(path + " is read from the cache");
      }
    }
  };

  /** The system property that chooses one. */
  static final String PROPERTY = "synod.test.system";

  private final String osName;

  OtherSystem(String osName) {
    this.osName = osName;
  }

  /** Libraries choose their native code by this name. */
  String osName() {
    return osName;
  }

  boolean isPosix() {
    return this != WINDOWS;
  }

  abstract void open(Path path, Set<? extends OpenOption> options) throws IOException;

  /** A name is about to be deleted, renamed or replaced. */
  void remove(Path path, Map<Channel, Path> opened) throws IOException {}

  private static boolean isDirect(Set<? extends OpenOption> options) {
    return options.stream().anyMatch(option -> option.toString().equals("DIRECT"));
  }
}
