package io.synod.runtime.store;

import io.synod.files.Volume;
import io.synod.storage.file.OsDisk;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/** The file systems of this machine. */
public final class OsVolume implements Volume {
  @Override
  public void force(Path path) throws IOException {
    if (Files.isDirectory(path)) {
      new OsDisk().forceDirectory(path);
      return;
    }
    // Windows forces only what is open for writing. An immutable file may be read-only.
    try (FileChannel file = FileChannel.open(
        path, Files.isWritable(path) ? StandardOpenOption.WRITE : StandardOpenOption.READ)) {
      file.force(true);
    }
  }
}
