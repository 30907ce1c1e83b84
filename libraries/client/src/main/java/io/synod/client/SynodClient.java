package io.synod.client;

import io.synod.api.host.GroupId;
import io.synod.api.log.LogOutcome;
import io.synod.api.log.Position;
import io.synod.api.model.InstanceId;
import io.synod.api.node.ClusterAccess;
import io.synod.api.replication.Outcome;
import io.synod.api.replication.ReadMode;
import io.synod.api.replication.ReadOutcome;
import io.synod.api.transport.ClientTransport;
import io.synod.client.core.ClientRequests;
import io.synod.client.loop.RunningClient;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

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
 * <p>Stages complete on the executor that was given to the builder, or else on threads of the
 * client, many in one task. Stages of different tasks may complete in another order than the
 * commands were submitted. With {@code Runnable::run} they complete on the client's own thread,
 * which is fastest; callbacks must then never block.
 *
 * <p>If the addresses are those of hosts, requests go to a {@link #group}.
 */
public final class SynodClient implements ClusterAccess, AutoCloseable {
  private final RunningClient running;
  private final Optional<String> group;
  private final ClientRequests requests;
  private final long closeNanos;

  private SynodClient(RunningClient running, Optional<String> group, long closeNanos) {
    this.running = running;
    this.group = group;
    this.requests = running.requests(group);
    this.closeNanos = closeNanos;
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
   * <p>Without {@link ClientSettings#LEARN_MEMBERS}, give the builder the addresses of all hosts,
   * because a group can move to any of them. A host keeps up to 16,384 groups open for one
   * connection. Beyond that it closes the least recently used one, which the client opens again
   * when it is needed.
   *
   * @throws IllegalArgumentException if no group can have that name
   */
  @Override
  public SynodClient group(String name) {
    return new SynodClient(running, Optional.of(GroupId.checkedName(name)), closeNanos);
  }

  @Override
  public Optional<String> groupName() {
    return group;
  }

  /**
   * Submits a command. Blocks only if too much is outstanding and
   * {@code synod.client.when-full = wait}. Copies the array.
   */
  @Override
  public CompletionStage<Outcome> submit(byte[] command) {
    return requests.submit(command);
  }

  /**
   * Reads from the state machine. {@code minIndex} is used by {@link ReadMode#STALE} only. Blocks
   * in the same case as {@link #submit}.
   */
  @Override
  public CompletionStage<ReadOutcome> read(ReadMode mode, InstanceId minIndex, byte[] query) {
    return requests.read(mode, minIndex, query);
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
  @Override
  public CompletionStage<LogOutcome> readLog(Position after, int maxBytes) {
    return requests.readLog(after, maxBytes);
  }

  /**
   * The number of outstanding commands and reads, including those that continue after their
   * timeout, and those of all groups.
   */
  public int outstanding() {
    return requests.outstanding();
  }

  /**
   * Closes the client. It accepts nothing new, and waits up to {@code synod.client.close-timeout}
   * for outstanding requests. The rest ends as indeterminate, or as rejected if it was never sent.
   * Blocks until done, but only for a limited time: if a callback blocks the client's own thread,
   * this method logs the stack trace and returns. May be called several times, and in a callback;
   * on the client's own thread it returns at once, and the client closes afterwards. Allow 15
   * seconds beyond the time-out.
   */
  @Override
  public void close() {
    if (group.isEmpty()) {
      running.close(closeNanos);
    }
  }

  /** Creates the parts of the client and starts to connect. */
  static SynodClient start(SynodClientBuilder from, ClientTransport transport, boolean own) {
    RunningClient running = new RunningClient(from.cluster(), List.copyOf(from.nodes()),
        from.settings(), transport, from.random(), from.executor(),
        own ? transport::close : () -> {});
    return new SynodClient(
        running, Optional.empty(), from.settings().nanos(ClientSettings.CLOSE_TIMEOUT));
  }
}
