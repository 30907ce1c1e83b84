package io.synod.typed;

import io.synod.api.model.Release;
import io.synod.api.replication.CommandRejectedException;
import io.synod.api.replication.OlderReleaseException;
import io.synod.api.replication.StateMachine;
import io.synod.api.storage.SnapshotContent;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.OptionalLong;
import java.util.TreeMap;

/**
 * Replicates one record as the state of an application; see {@link Types}. All replicas reject
 * commands that are malformed, unknown, or newer than the active version.
 *
 * <p>A snapshot is encoded on the event loop of the node, which answers no request meanwhile. This
 * takes about 0.2 s for a million small entries. For a larger state implement
 * {@link StateMachine} yourself.
 *
 * @param <S> the state
 */
public final class TypedStateMachine<S> implements StateMachine {
  private final Types<S> types;
  private ReplicatedState now;

  /**
   * Begins with {@code initial}, which must be equal at all replicas. The state machine uses a
   * copy, whose collections can be changed even if those of {@code initial} cannot.
   *
   * @throws IllegalArgumentException if a type has no number, or a field has an unknown type
   */
  public TypedStateMachine(Types<S> types, S initial) {
    this.types = types;
    byte[] copy = types.encode(new ReplicatedState(0, 1, new TreeMap<>(), initial));
    this.now = types.decode(ReplicatedState.class, copy, 1);
  }

  @Override
  public byte[] apply(Context context, ByteBuffer command) {
    Object decoded;
    try {
      decoded = types.decode(Object.class, bytes(command), now.version());
    } catch (IllegalArgumentException e) {
      throw new CommandRejectedException("the command was not applied: " + e.getMessage());
    }
    if (decoded instanceof Announcement announcement) {
      now = supported(now.announced(announcement));
      return result(announcement, now.version());
    } else if (!(decoded instanceof Command<?, ?>)) {
      throw new CommandRejectedException("the command was not applied: it is of no command type");
    }
    ReplicatedState next = now.applied(context.tokenFloor());
    Object result = Corrected.apply(
        command(decoded), state(), next.context(context.timeMillis()), context.logFormat());
    now = next;
    return result(decoded, result);
  }

  /** A replica with an older release cannot follow the others after a new version is active. */
  private ReplicatedState supported(ReplicatedState next) {
    requireSupported(next.version());
    return next;
  }

  private void requireSupported(int version) {
    if (version > types.version()) {
      throw new OlderReleaseException("version " + version + " of the application is active, and"
          + " this release supports version " + types.version()
          + ": start this node with the new release");
    }
  }

  /** A client could activate a version that the replicas do not have, which stops them. */
  @Override
  public boolean isForMembers(byte[] command) {
    return Codec.isAnnouncement(command);
  }

  @Override
  public byte[] query(ByteBuffer query) {
    throw new UnsupportedOperationException("a typed query needs its context");
  }

  @Override
  public byte[] query(Context context, ByteBuffer query) {
    Query<?, ?> decoded = types.decode(Query.class, bytes(query), now.version());
    Object answer = query(decoded).answer(state(), now.context(context.timeMillis()));
    return result(decoded, answer);
  }

  @Override
  public OptionalLong nextDeadlineMillis(long timeMillis) {
    return now.state() instanceof Deadlines state ? state.nextDeadlineMillis(timeMillis)
        : OptionalLong.empty();
  }

  @Override
  public SnapshotContent snapshot() {
    byte[] content = types.encode(now);
    if (Codec.version(content) > now.version()) {
      throw new IllegalStateException("the state contains something that version "
          + Codec.version(content) + " of the application has added, but version " + now.version()
          + " is active: commands must check Context.version() before they use it");
    }
    return out -> out.write(content);
  }

  @Override
  public void restore(InputStream snapshot) throws IOException {
    byte[] content = snapshot.readAllBytes();
    // Only a snapshot can stop a replica in this way: any client can claim a format in a command.
    if (Codec.format(content) > Codec.FORMAT) {
      throw new IOException(
          Release.current().cannotRead("the typed state", Codec.format(content), Codec.FORMAT));
    }
    try {
      requireSupported(Codec.version(content));
      now = supported(types.decode(ReplicatedState.class, content, types.version()));
    } catch (RuntimeException e) {
      throw new IOException("cannot read the snapshot: " + e.getMessage(), e);
    }
  }

  private byte[] result(Object request, Object result) {
    return types.use(codec -> codec.encodeResult(request, result));
  }

  private static byte[] bytes(ByteBuffer buffer) {
    byte[] bytes = new byte[buffer.remaining()];
    buffer.get(bytes);
    return bytes;
  }

  private S state() {
    return types.state().cast(now.state());
  }

  @SuppressWarnings("unchecked") // the codec has checked that the command is for this state
  private Command<S, ?> command(Object decoded) {
    return (Command<S, ?>) decoded;
  }

  @SuppressWarnings("unchecked") // as above
  private Query<S, ?> query(Object decoded) {
    return (Query<S, ?>) decoded;
  }
}
