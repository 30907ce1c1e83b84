package io.synod.storage.disk;

import io.synod.api.passive.ProcessNote;
import io.synod.api.storage.StorageException;
import io.synod.files.Disk;
import io.synod.files.DiskFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Optional;

/** The note of a process in a file, which is replaced as a whole. Methods may block forever. */
record NoteFile(Disk disk, Path path) implements ProcessNote {
  @Override
  public Optional<byte[]> read() throws StorageException {
    try (DiskFile file = disk.read(path)) {
      ByteBuffer bytes = ByteBuffer.allocate(MAX_BYTES);
      file.read(bytes, 0);
      return Optional.of(Arrays.copyOf(bytes.array(), bytes.position()));
    } catch (NoSuchFileException e) {
      return Optional.empty();
    } catch (IOException e) {
      throw DiskErrorMessages.unreadable(path, e);
    }
  }

  @Override
  public void write(byte[] note) throws StorageException {
    Path made = path.resolveSibling(path.getFileName() + ".new");
    try {
      disk.replace(path, made, file -> file.write(ByteBuffer.wrap(note), 0));
    } catch (IOException e) {
      throw DiskErrorMessages.unwritable(path, e);
    }
  }
}
