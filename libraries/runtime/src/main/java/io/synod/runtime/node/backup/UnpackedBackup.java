package io.synod.runtime.node.backup;

import io.synod.api.replication.Limits;
import io.synod.files.Manifest;
import io.synod.files.SnapshotFile;
import io.synod.replication.apply.DetachedSnapshots;
import io.synod.replication.apply.SnapshotHead;
import java.io.BufferedInputStream;
import java.io.ByteArrayInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.SequenceInputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * A backup in its parts, for a program that divides or joins the states of groups.
 *
 * @param files the directory with the files of a state on disk; empty for a state in the heap
 * @param state what the state machine has written
 */
public record UnpackedBackup(SnapshotHead head, Optional<Path> files, InputStream state) {
  private static final int BUFFER = 64 << 10;

  /** Reads up to the state, and puts the files into that empty directory. Blocks. */
  public static UnpackedBackup of(InputStream backup, Path directory) throws IOException {
    BackupReader reader = BackupReader.open(backup);
    BufferedInputStream content = new BufferedInputStream(reader.content(), BUFFER);
    Manifest manifest = Manifest.take(content);
    manifest.createDirectoriesIn(directory);
    List<SnapshotFile> files = manifest.files();
    for (SnapshotFile file : files) {
      try (OutputStream out = Files.newOutputStream(directory.resolve(file.name()))) {
        for (long left = file.length(); left > 0; left -= BUFFER) {
          byte[] piece = new byte[(int) Math.min(left, BUFFER)];
          new DataInputStream(content).readFully(piece);
          out.write(piece);
        }
      }
    }
    return new UnpackedBackup(DetachedSnapshots.takeHead(content, reader.header().last()),
        Optional.of(directory).filter(any -> !files.isEmpty()), content);
  }

  /** The backup of a new group that holds that part, with a state made of those backups. */
  public static InputStream pack(String part, List<SnapshotHead> sources, Limits limits,
      InputStream state) throws IOException {
    return new StoredHeader("divided", DetachedSnapshots.FIRST, "", part)
        .pack(new SequenceInputStream(
            new ByteArrayInputStream(DetachedSnapshots.continuing(sources, limits)), state));
  }
}
