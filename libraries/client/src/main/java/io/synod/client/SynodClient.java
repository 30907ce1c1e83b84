package io.synod.client;

import io.synod.api.host.GroupId;
import io.synod.api.log.LogOutcome;
import io.synod.api.log.Position;
import io.synod.api.model.InstanceId;
import io.synod.api.plugin.Settings;
import io.synod.api.replication.Outcome;
import io.synod.api.replication.ReadMode;
import io.synod.api.replication.ReadOutcome;
import io.synod.api.transport.ClientTransport;
import io.synod.api.transport.PeerAddress;
import io.synod.callbacks.CallbackExecutor;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.LongFunction;

/**
 * A client for programs outside the cluster. It connects to any node that it can reach, and
 * learns the others. Commands take effect at most once, in the order in which one thread
 * submits them, also across retries, lost connections and changes of leader. Any thread may call
 * all methods, and many requests may be outstanding.
 *
 * <p>Stages always complete normally. The outcome says what happened:
 * <ul>
 *   <li>{@code Applied}: the command took effect exactly once, with this result;
 *   <li>{@code ResultDropped}: the same, but its result is not available;
 *   <li>{@code Rejected}: the command did not and will not take effect;
 *   <li>{@code Indeterminate}: the command was sent, but no answer came within the request timeout,
 *       or its session expired. It may have taken effect, or may do so later. After a timeout the
 *       client continues to send it in the background, because later commands depend on its number;
 *       it still counts as outstanding.
 * </ul>
 *
 * <p>Stages complete on the executor that was given to the builder, by default the common pool,
 * many in one task. Stages of different tasks may complete in another order than the commands were
 * submitted. With {@code Runnable::run} they complete on the client's own thread, which is fastest;
 * callbacks must then never block.
 *
 * <p>If the addresses are those of hosts, requests go to a {@link #group}.
 */
public final class SynodClient implements AutoCloseable {
  private final ClientLoop loop;
  private final Groups groups;
  private final Optional<String> group;
  private final InFlightLimit limit;
  private final long requestNanos;
  private final long closeNanos;
  private final long commandBytes;
  private final boolean waitWhenFull;
  private final Settings settings;

  private SynodClient(ClientLoop loop, Groups groups, Optional<String> group, InFlightLimit limit,
      Settings settings) {
    this.loop = loop;
    this.groups = groups;
    this.group = group;
    this.settings = settings;
    this.limit = limit;
    this.requestNanos = settings.nanos(ClientSettings.REQUEST_TIMEOUT);
    this.closeNanos = settings.nanos(ClientSettings.CLOSE_TIMEOUT);
    this.commandBytes = settings.get(ClientSettings.COMMAND_BYTES);
    this.waitWhenFull = "wait".equals(settings.get(ClientSettings.WHEN_FULL));
  }

  /** A builder for a client of this cluster. */
  public static SynodClientBuilder builder(String cluster) {
    return new SynodClientBuilder(cluster);
  }

  /**
   * The client of one group of the hosts that this client connects to. The call is cheap and sends
   * nothing. All groups share the thread, the connections and the limits of this client, and end
   * when it is closed; {@code close()} of a group does nothing. Commands keep their order within
   * a group.
   *
   * <p>If no group has that name, commands are rejected as {@code UNAVAILABLE} and reads fail,
   * without waiting for the request timeout. If the group is deleted and created again, later
   * requests go to the new one; a command that was sent to the old one never does.
   *
   * @throws IllegalArgumentException if no group can have that name
   */
  public SynodClient group(String name) {
    return new SynodClient(loop, groups, Optional.of(GroupId.checkedName(name)), limit, settings);
  }

  private boolean offer(Pending<?> request) {
    return loop.offer(group.isEmpty() ? request : groups.addressed(group.get(), request));
  }

  /**
   * Submits a command. Blocks only if too much is outstanding and
   * {@code synod.client.when-full = wait}. Copies the array.
   */
  public CompletionStage<Outcome> submit(byte[] command) {
    if (command.length > commandBytes) {
      return rejected(Outcome.Rejected.Reason.TOO_LARGE, command.length
          + " bytes are more than synod.client.command-bytes = " + commandBytes);
    }
    if (!reserve(command.length)) {
      return rejected(Outcome.Rejected.Reason.OVERLOADED, "too much is outstanding: see "
          + "synod.client.outstanding and synod.client.outstanding-bytes");
    }
    PendingCommand pending =
        new PendingCommand(command.clone(), System.nanoTime() + requestNanos);
    if (!offer(pending)) {
      limit.release(1, command.length);
      return rejected(Outcome.Rejected.Reason.CLOSED, ClientCore.CLOSED);
    }
    return pending.stage();
  }

  /**
   * Reads from the state machine. {@code minIndex} is used by {@link ReadMode#STALE} only. Blocks
   * in the same case as {@link #submit}.
   */
  public CompletionStage<ReadOutcome> read(ReadMode mode, InstanceId minIndex, byte[] query) {
    if (query.length > commandBytes) {
      return CompletableFuture.completedStage(new ReadOutcome.Failed(
          query.length + " bytes are more than synod.client.command-bytes = " + commandBytes));
    }
    return ask(query.length, deadline -> new PendingRead(mode, minIndex, query.clone(), deadline));
  }

  /** Reads from the state machine, linearizably. */
  public CompletionStage<ReadOutcome> read(byte[] query) {
    return read(ReadMode.LINEARIZABLE, InstanceId.NONE, query);
  }

  /**
   * Reads the applied commands after a position, as {@code Node.readLog} does. If they are gone at
   * one replica, the client asks the others, until the request timeout. With certificates, the user
   * needs the role {@code admin} or a place in {@code synod.log.readers}.
   * Blocks like {@link #submit}.
   */
  public CompletionStage<LogOutcome> readLog(Position after, int maxBytes) {
    Objects.requireNonNull(after, "after");
    return ask(0, deadline -> new PendingLogRead(after, maxBytes, deadline));
  }

  private <T> CompletionStage<T> ask(int bytes, LongFunction<Question<T>> withDeadline) {
    boolean reserved = reserve(bytes);
    Question<T> pending = withDeadline.apply(System.nanoTime() + requestNanos);
    if (!reserved) {
      return CompletableFuture.completedStage(pending.unavailable("too much is outstanding: see"
          + " synod.client.outstanding and synod.client.outstanding-bytes"));
    } else if (!offer(pending)) {
      limit.release(1, bytes);
      return CompletableFuture.completedStage(pending.unavailable(ClientCore.CLOSED));
    }
    return pending.stage();
  }

  /**
   * The number of outstanding commands and reads, including those that continue after their
   * timeout, and those of all groups.
   */
  public int outstanding() {
    return limit.count();
  }

  /**
   * Closes the client. It accepts nothing new, and waits up to {@code synod.client.close-timeout}
   * for outstanding requests. The rest ends as indeterminate, or as rejected if it was never sent.
   * Blocks until done, but only for a limited time: if a callback blocks the client's own thread,
   * this method logs the stack trace and returns. May be called several times, and in a callback;
   * on the client's own thread it returns at once, and the client closes afterwards.
   */
  @Override
  public void close() {
    if (group.isEmpty()) {
      loop.close(closeNanos);
    }
  }

  private boolean reserve(int bytes) {
    return waitWhenFull ? limit.reserve(bytes, requestNanos) : limit.tryReserve(bytes);
  }

  private static CompletionStage<Outcome> rejected(
      Outcome.Rejected.Reason reason, String detail) {
    return CompletableFuture.completedStage(new Outcome.Rejected(reason, detail));
  }

  /** Creates the parts of the client and starts to connect. */
  static SynodClient start(SynodClientBuilder from, ClientTransport transport, boolean own) {
    Settings settings = from.settings();
    InFlightLimit limit = new InFlightLimit(settings.get(ClientSettings.OUTSTANDING),
        ClientSettings.outstandingBytes(settings, Runtime.getRuntime().maxMemory()));
    ClientLoop loop = new ClientLoop(transport, "synod-client-" + from.cluster());
    CallbackExecutor callbacks =
        new CallbackExecutor("a client of cluster '" + from.cluster() + "'",
            "synod-client-" + from.cluster(), Optional.of(from.executor()));
    List<PeerAddress> given = List.copyOf(from.nodes());
    ClientLimits limits = ClientLimits.of(settings);
    Completions completions =
        new Completions(batch -> callbacks.run(loop.wakeUp().after(batch)), limit);
    ClientCore core = new ClientCore(given, loop, limits, from.random(), completions, loop::warn);
    Groups groups = new Groups(new HostPool(given, transport, loop::offer, limits, from.random()),
        limits, from.random(), completions, loop::warn);
    loop.start(core, groups, () -> {
      callbacks.close();
      if (own) {
        transport.close();
      }
    });
    return new SynodClient(loop, groups, Optional.empty(), limit, settings);
  }
}
