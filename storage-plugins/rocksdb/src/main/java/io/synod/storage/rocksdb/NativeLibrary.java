package io.synod.storage.rocksdb;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import org.rocksdb.NativeLibraryLoader;
import org.rocksdb.RocksDB;

/**
 * Loads the library of RocksDB, and deletes its unpacked file at once. RocksDB itself waits for the
 * exit, so each killed process would leave a file. The artifact for tables has the same class.
 */
final class NativeLibrary {
  private NativeLibrary() {}

  static void load() {
    try {
      if (System.getenv("ROCKSDB_SHAREDLIB_DIR") == null) { // there each start replaces the file
        loadFrom(Files.createTempDirectory("synod-rocksdb"));
      }
    } catch (IOException e) {
      // Windows keeps a loaded file. If nothing is loaded, RocksDB tries itself, and says why not.
    }
    RocksDB.loadLibrary();
  }

  private static void loadFrom(Path directory) throws IOException {
    try {
      NativeLibraryLoader.getInstance().loadLibrary(directory.toString());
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
