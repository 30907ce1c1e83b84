package io.synod.testkit.mutation;

import io.synod.api.broadcast.ForwardingBroadcast;
import io.synod.api.effect.Snapshots;
import io.synod.api.event.BroadcastEvent.SnapshotInstalled;
import io.synod.api.model.Ballot;
import io.synod.api.model.Era;
import io.synod.api.model.InstanceId;
import io.synod.api.model.KnownConfigurations;
import io.synod.api.model.NodeId;
import io.synod.api.register.LocalAcceptor;
import io.synod.api.storage.SnapshotContent;
import io.synod.api.storage.SnapshotInfo;
import io.synod.replication.apply.SnapshotHead;
import io.synod.testkit.decorator.ForwardingMachine;
import io.synod.testkit.decorator.ForwardingSnapshots;
import io.synod.testkit.simulator.NodeParts;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/**
 * Mutants of snapshots. The rule: a snapshot and the rest of the log give the same state as the
 * whole log.
 *
 * <p>No mutant keeps a conflicting tail when a snapshot is installed, because that does no harm:
 * everything above a snapshot is votes, and each counts only with its ballot.
 */
final class SnapshotMutants {
  /** The offset of the applied instance, after the digests: it follows two versions. */
  private static final int APPLIED_AT = 2 * Integer.BYTES;
  /** The size of the replicated limits. */
  private static final int LIMITS = 1 + 4 * Long.BYTES + Integer.BYTES;
  /** Kinds of answers below this one contain an instance. */
  private static final int REJECTED = 2;

  private SnapshotMutants() {}

  static List<Mutant> all() {
    return List.of(
        new Mutant(
            "snapshot-without-sessions", "snapshots do not contain the table of sessions",
            "sessions are part of the replicated state",
            parts -> parts.snapshots(rewriting(SnapshotMutants::withoutSessions, 0))),
        new Mutant(
            "snapshot-too-late", "a snapshot contains the state at the time when it is written"
                + " to the disk",
            "a snapshot is the state after one instance",
            parts -> parts.machine(machine -> new ForwardingMachine(machine) {
              @Override
              public SnapshotContent snapshot() {
                return out -> inner.snapshot().writeTo(out);
              }
            })),
        new Mutant(
            "snapshot-off-by-one", "a snapshot is labelled with one instance more than it contains",
            "a snapshot is the state after one instance",
            parts -> parts.snapshots(rewriting(SnapshotMutants::oneMore, 1))),
        new Mutant(
            "snapshot-failure-ignored", "a failed snapshot is treated as complete",
            "the log is deleted only when a complete snapshot replaces it",
            parts -> parts.snapshots(SnapshotMutants::alwaysWritten)),
        new Mutant(
            "copy-continued", "a new copy of a snapshot continues one that was interrupted",
            "a received snapshot has the bytes of one snapshot of one peer",
            parts -> parts.snapshots(SnapshotMutants::continuing)),
        new Mutant(
            "snapshot-drops-tail", "restoring a snapshot drops votes for later instances",
            "votes are dropped only when everything up to them is decided and stored (P P1bInv)",
            SnapshotMutants::dropTail));
  }

  /** Changes the bytes of new snapshots, and the instance that they are labelled with. */
  private static UnaryOperator<Snapshots> rewriting(UnaryOperator<byte[]> change, long shift) {
    return snapshots -> new ForwardingSnapshots(snapshots) {
      @Override
      public void write(InstanceId last, SnapshotContent content, Writing done) {
        inner.write(last.plus(shift), out -> out.write(change.apply(bytes(content))), done);
      }
    };
  }

  private static Snapshots continuing(Snapshots snapshots) {
    return new ForwardingSnapshots(snapshots) {
      private final ByteArrayOutputStream unfinished = new ByteArrayOutputStream();
      private int offset;

      @Override
      public void beginReceive(NodeId source, InstanceId last, long length) {
        offset = 0;
        inner.beginReceive(source, last, length);
      }

      @Override
      public void receiveChunk(byte[] bytes, Consumer<Long> then) {
        int present = Math.min(bytes.length, unfinished.size() - offset);
        unfinished.write(bytes, present, bytes.length - present);
        offset += bytes.length;
        inner.receiveChunk(
            Arrays.copyOfRange(unfinished.toByteArray(), offset - bytes.length, offset), then);
      }

      @Override
      public void commitReceived(Consumer<Boolean> then) {
        unfinished.reset();
        inner.commitReceived(then);
      }
    };
  }

  private static Snapshots alwaysWritten(Snapshots snapshots) {
    return new ForwardingSnapshots(snapshots) {
      @Override
      public void write(InstanceId last, SnapshotContent content, Writing done) {
        inner.write(last, content, new Writing() {
          @Override
          public void written(SnapshotInfo info) {
            done.written(info);
          }

          @Override
          public void failed(String why, Throwable cause) {
            done.written(new SnapshotInfo(last, 0));
          }
        });
      }
    };
  }

  private static byte[] bytes(SnapshotContent content) throws IOException {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    content.writeTo(out);
    return out.toByteArray();
  }

  /**
   * The length of the digests at the start of a snapshot: an instance, the number of digests, and
   * the digests.
   */
  private static int digests(byte[] snapshot) {
    int count = ByteBuffer.wrap(snapshot).getInt(Long.BYTES);
    return Long.BYTES + Integer.BYTES + count * Long.BYTES;
  }

  private static byte[] oneMore(byte[] snapshot) {
    byte[] other = snapshot.clone();
    ByteBuffer view = ByteBuffer.wrap(other);
    int at = digests(snapshot) + APPLIED_AT;
    view.putLong(at, view.getLong(at) + 1);
    return other;
  }

  /** The start of the snapshot, empty tables of sessions and answers, and the state. */
  private static byte[] withoutSessions(byte[] snapshot) {
    try (DataInputStream in = new DataInputStream(new ByteArrayInputStream(snapshot))) {
      in.skipNBytes(digests(snapshot) + APPLIED_AT + 2L * Long.BYTES + LIMITS);
      KnownConfigurations.readFrom(in);
      in.skipNBytes(in.readInt() * (long) (Long.BYTES + Integer.BYTES)); // the skipped commands
      if (ByteBuffer.wrap(snapshot).getInt(digests(snapshot)) > SnapshotHead.WITH_FILES) {
        in.skipNBytes(3L * Long.BYTES); // the floor of tokens, and the id of the cluster
      }
      in.skipNBytes(2L * Long.BYTES);
      int countAt = snapshot.length - in.available();
      in.skipNBytes(in.readInt() * 3L * Long.BYTES);
      for (int answers = in.readInt(); answers > 0; answers--) {
        skipAnswer(in);
      }
      byte[] state = in.readAllBytes();
      return ByteBuffer.allocate(countAt + 2 * Integer.BYTES + state.length)
          .put(snapshot, 0, countAt).putInt(0).putInt(0).put(state).array();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static void skipAnswer(DataInputStream in) throws IOException {
    in.skipNBytes(Long.BYTES);
    int kind = in.readByte();
    if (kind < REJECTED) {
      in.skipNBytes(Long.BYTES);
    }
    in.skipNBytes(kind == 0 ? in.readInt() : in.readUnsignedShort());
  }

  private static NodeParts dropTail(NodeParts parts) {
    LocalAcceptor[] own = new LocalAcceptor[1];
    return parts
        .acceptor((context, acceptor) -> own[0] = acceptor)
        .broadcast(broadcast -> new ForwardingBroadcast(broadcast) {
          @Override
          public void start(InstanceId snapshot) {
            inner.start(snapshot);
            dropVotes(own[0], snapshot);
          }
        })
        .broadcast(OrderMutants.delivering(receiver -> event -> {
          receiver.accept(event);
          if (event instanceof SnapshotInstalled installed) {
            dropVotes(own[0], installed.last());
          }
        }));
  }

  private static void dropVotes(LocalAcceptor acceptor, InstanceId snapshot) {
    if (InstanceId.NONE.before(snapshot)) {
      acceptor.recover(DiskMutants.withoutVotes(
          acceptor.checkpoint(new LocalAcceptor.CheckpointContext(
              0, true, Map.of(), new KnownConfigurations(Era.ZERO, Era.ZERO, Map.of()),
              Ballot.BOTTOM, InstanceId.NONE))));
    }
  }
}
