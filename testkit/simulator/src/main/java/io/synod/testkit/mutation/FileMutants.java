package io.synod.testkit.mutation;

import io.synod.api.replication.CommandRejectedException;
import io.synod.api.replication.DiskStateMachine;
import io.synod.files.Disk;
import io.synod.files.ForwardingDisk;
import io.synod.testkit.decorator.ForwardingDiskMachine;
import io.synod.testkit.simulator.Alteration;
import io.synod.testkit.simulator.node.DiskParts;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/** Mutants of the state on disk. The rules are in docs/protocol.md. */
final class FileMutants {
  private static final String FORCED = "files and their names are fsynced before the commit (A2)";
  private static final String LINKED = "only immutable files are linked, and copies checked (A5)";

  private FileMutants() {}

  static List<Mutant> all() {
    return List.of(
        new Mutant("files-too-late", "the files of a snapshot are taken after later commands",
            "files and stream show the same instance (A1)", machine(FileMutants::late)),
        new Mutant("files-not-forced", "the files of a snapshot are not fsynced", FORCED,
            unforced(path -> path.toString().contains("staging"))),
        new Mutant("names-not-forced", "the directory of these files is not fsynced", FORCED,
            unforced(path -> path.endsWith("files"))),
        new Mutant("log-not-forced", "log files are not fsynced", FORCED,
            unforced(path -> path.toString().endsWith(".log"))),
        new Mutant("directory-kept", "a start keeps the runs in the working directory",
            "the working directory is never used after a restart (A3)", volume(FileMutants::kept)),
        new Mutant("hash-by-name", "a file gets the hash of an earlier one with its name",
            "a stored hash is valid only for the same file (A4)", volume(FileMutants::byName)),
        new Mutant("changing-file-linked", "a file that changes is shared with its snapshot",
            LINKED, machine(FileMutants::allImmutable)),
        new Mutant("copy-unchecked", "received files are not checked", LINKED,
            volume(FileMutants::unchecked)),
        new Mutant("checkpoint-unchecked", "a snapshot takes over the live files unchecked",
            "a checkpoint is checked before it replaces a snapshot and the journal",
            machine(FileMutants::trusting)),
        new Mutant("io-error-rejects", "an I/O error in apply rejects the command",
            "an I/O error stops the replica (A6)", machine(FileMutants::rejecting)));
  }

  private static DiskParts machine(UnaryOperator<DiskStateMachine> change) {
    return new DiskParts(UnaryOperator.identity(), change, Alteration.NONE);
  }

  private static DiskParts volume(UnaryOperator<Disk> change) {
    return new DiskParts(change, UnaryOperator.identity(), Alteration.NONE);
  }

  private static DiskParts unforced(Predicate<Path> skipped) {
    return volume(sound -> new ForwardingDisk(sound) {
      @Override
      public void force(Path path) throws IOException {
        if (!skipped.test(path)) {
          sound.force(path);
        }
      }

      @Override
      public void forceDirectory(Path path) throws IOException {
        if (!skipped.test(path)) {
          sound.forceDirectory(path);
        }
      }
    });
  }

  private static Disk kept(Disk sound) {
    return new ForwardingDisk(sound) {
      @Override
      public void delete(Path path) throws IOException {
        if (!path.toString().contains("work/run")) {
          sound.delete(path);
        }
      }

      @Override
      public void link(Path existing, Path name) throws IOException {
        sound.delete(name);
        sound.link(existing, name);
      }
    };
  }

  private static Disk byName(Disk sound) {
    return new ForwardingDisk(sound) {
      @Override
      public boolean isSameFile(Path one, Path other) throws IOException {
        return one.toString().contains("run") ? Files.exists(other) : sound.isSameFile(one, other);
      }
    };
  }

  private static Disk unchecked(Disk sound) {
    return new ForwardingDisk(sound) {
      @Override
      public boolean matches(Path file, String hash) {
        return true;
      }
    };
  }

  private static DiskStateMachine late(DiskStateMachine sound) {
    return new ForwardingDiskMachine(sound) {
      @Override
      public Remainder snapshotFiles(Path target) {
        return () -> sound.snapshotFiles(target).finish();
      }
    };
  }

  private static DiskStateMachine allImmutable(DiskStateMachine sound) {
    return new ForwardingDiskMachine(sound) {
      @Override
      public boolean isImmutable(String file) {
        return true;
      }
    };
  }

  private static DiskStateMachine trusting(DiskStateMachine sound) {
    return new ForwardingDiskMachine(sound) {
      @Override
      public void checkSnapshotFiles(Path directory, Set<String> newFiles) {}
    };
  }

  private static DiskStateMachine rejecting(DiskStateMachine sound) {
    return new ForwardingDiskMachine(sound) {
      @Override
      public byte[] apply(Context context, ByteBuffer command) {
        try {
          return sound.apply(context, command);
        } catch (UncheckedIOException e) {
          throw new CommandRejectedException(e.getMessage());
        }
      }
    };
  }
}
