package io.synod.files;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * For files that a command writes where the user says. Such a directory may be one that cannot be
 * read, and so not synced; the file is complete all the same. No store may use this.
 */
public final class UserDisk extends ForwardingDisk {
  public UserDisk() {
    super(new OsDisk());
  }

  @Override
  public void forceDirectory(Path directory) throws IOException {
    if (Files.isReadable(directory)) {
      super.forceDirectory(directory);
    }
  }
}
