package io.synod.files;

import java.nio.file.Path;

/** Files without forces: fast, and sufficient if only the process fails. */
public final class UnforcedDisk extends ForwardingDisk {
  public UnforcedDisk() {
    super(new OsDisk());
  }

  @Override
  protected DiskFile wrap(Path path, DiskFile file) {
    return new ForwardingFile(file) {
      @Override
      public void force(boolean metadata) {}
    };
  }

  @Override
  public void forceDirectory(Path directory) {}
}
