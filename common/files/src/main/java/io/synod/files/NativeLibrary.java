package io.synod.files;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Loads the library of RocksDB, and deletes its unpacked file at once. RocksDB itself waits for the
 * exit, so each killed process would leave a file. Only the callers depend on RocksDB.
 */
public final class NativeLibrary {
  private NativeLibrary() {}

  /** Unpacks the library into that directory, and loads it. */
  public interface Loader {
    void loadIn(String directory) throws IOException;
  }

  /** {@code initialize} runs afterwards, also if the loader was not used or has failed. */
  public static void load(Loader loader, Runnable initialize) {
    try {
      if (System.getenv("ROCKSDB_SHAREDLIB_DIR") == null) { // there each start replaces the file
        loadFrom(loader, Files.createTempDirectory("synod-rocksdb"));
      }
    } catch (IOException e) {
      // Windows keeps a loaded file. If nothing is loaded, RocksDB tries itself, and says why not.
    }
    initialize.run();
  }

  private static void loadFrom(Loader loader, Path directory) throws IOException {
    try {
      loader.loadIn(directory.toString());
    } finally {
      try (DirectoryStream<Path> files = Files.newDirectoryStream(directory)) {
        for (Path file : files) {
          Files.delete(file);
        }
      }
      Files.delete(directory);
    }
  }
}
