package io.synod.storage.file;

import io.synod.files.ChannelFile;
import io.synod.files.DiskFile;
import io.synod.files.ForwardingDisk;
import io.synod.files.ForwardingFile;
import io.synod.files.OsDisk;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Locale;

/**
 * The files of one file system that processes on several machines share. {@link #read} uses direct
 * I/O: with any mount options, NFS may answer other reads from an outdated cache (nfs(5), "Data and
 * metadata coherence").
 */
public final class SharedDisk extends ForwardingDisk {
  /** Beginnings of the types of file systems on which cached reads are known to be wrong. */
  private static final List<String> NETWORK_TYPES = List.of("nfs", "cifs", "smb");
  private static final int MIN_BUFFER = 256 << 10;

  /** Known from the first read on, because asking for it may block. */
  private Volume volume;

  /**
   * Java accepts only direct reads of whole blocks, and the blocks of NFS have up to 1 MiB.
   *
   * @param buffer whole blocks, aligned
   */
  private record Volume(boolean network, int block, ByteBuffer buffer) {
    static Volume of(boolean network, int block) {
      int bytes = Math.max(1, MIN_BUFFER / block) * block;
      return new Volume(
          network, block, ByteBuffer.allocateDirect(bytes + block - 1).alignedSlice(block));
    }
  }

  /** New files get the usual permissions, so that processes of several users can share them. */
  public SharedDisk() {
    super(new OsDisk());
  }

  @Override
  public DiskFile read(Path path) throws IOException {
    Volume of = volume(path.getParent());
    try {
      return new UncachedFile(ChannelFile.direct(path, StandardOpenOption.READ), of);
    } catch (NoSuchFileException e) {
      throw e;
    } catch (IOException e) {
      if (of.network()) {
        throw new IOException("a network file system must be read with direct I/O, which has"
            + " failed (" + e.getMessage() + "); if this lasts, use a disk server", e);
      }
      return super.read(path); // The processes of one machine share its cache.
    }
  }

  private synchronized Volume volume(Path directory) throws IOException {
    if (volume == null) {
      FileStore store;
      try {
        store = Files.getFileStore(directory);
      } catch (IOException e) {
        if (!Files.isDirectory(directory)) {
          throw e;
        }
        // In a chroot Java finds no mount point. If the guess is wrong, reads fail.
        volume = Volume.of(false, BLOCK);
        return volume;
      }
      String type = store.type().toLowerCase(Locale.ROOT);
      volume = Volume.of(NETWORK_TYPES.stream().anyMatch(type::startsWith), blockOf(store));
    }
    return volume;
  }

  private static int blockOf(FileStore store) throws IOException {
    try {
      long block = store.getBlockSize();
      return Long.bitCount(block) == 1 ? Math.toIntExact(block) : BLOCK;
    } catch (UnsupportedOperationException e) {
      return BLOCK;
    }
  }

  /** Reads any range into any buffer, by way of the whole blocks that contain it. */
  private static final class UncachedFile extends ForwardingFile {
    private final FileChannel channel;
    private final Volume volume;

    UncachedFile(ChannelFile file, Volume volume) {
      super(file);
      this.channel = file.channel();
      this.volume = volume;
    }

    @Override
    public void read(ByteBuffer into, long at) throws IOException {
      long mask = -volume.block();
      long next = at;
      synchronized (volume) {
        ByteBuffer blocks = volume.buffer();
        while (into.hasRemaining()) {
          int skipped = (int) (next & ~mask);
          long wanted = ((long) skipped + into.remaining() + ~mask) & mask;
          blocks.clear().limit((int) Math.min(blocks.capacity(), wanted));
          int count = Math.min(channel.read(blocks, next - skipped) - skipped, into.remaining());
          if (count <= 0) {
            return;
          }
          into.put(blocks.slice(skipped, count));
          next += count;
        }
      }
    }
  }
}
