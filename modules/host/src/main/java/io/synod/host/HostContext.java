package io.synod.host;

import io.synod.api.effect.Clock;
import io.synod.api.effect.EventLog;
import io.synod.api.effect.Timers;
import io.synod.api.format.LevelSettings;
import io.synod.api.host.HostInfo;
import io.synod.api.message.HostMessage;
import io.synod.api.model.ClusterId;
import io.synod.api.model.NodeId;
import io.synod.api.plugin.Settings;
import io.synod.api.storage.Journal;
import io.synod.api.transport.NameClash;
import io.synod.api.transport.PeerAddress;
import io.synod.host.directory.Copy;
import io.synod.host.directory.GroupEntry;
import io.synod.host.directory.HostEntry;
import io.synod.host.directory.Shape;
import io.synod.host.replica.HostedReplica;
import io.synod.host.replica.Liveness;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;

/**
 * What the parts of a host get from the process or the simulator. Only its loop uses it.
 *
 * @param founders the first hosts, which make the master; this one need not be among them
 * @param journal the host's own records
 */
public record HostContext(
    HostEntry.Profile profile, SortedMap<NodeId, PeerAddress> founders, Journal journal,
    Clock clock, Timers timers, RandomGenerator random, EventLog log, Settings settings,
    Environment environment) {

  public HostContext {
    profile = profile.ofThisRelease().allowing(LevelSettings.allowedLevel(settings));
  }

  public NodeId self() {
    return profile.name();
  }

  /** The network, the loop and the replicas of a host. No method blocks. */
  public interface Environment {
    /** Best effort; leaves at the end of the turn. Never for the host itself. */
    void send(NodeId host, HostMessage message);

    /** The addresses of the other hosts. */
    void reach(Map<NodeId, PeerAddress> hosts);

    /** Runs a task on the loop of the host, in order. Any thread. An exception stops the host. */
    void post(Runnable task);

    /**
     * Runs work that looks at all groups, and gives its result to {@code then} on the loop. On the
     * loop it would hold up the heartbeats, and the host would seem to be down. The work must use
     * nothing that the loop changes. An exception stops the host.
     */
    <T> void survey(Supplier<T> work, Consumer<T> then);

    /** How long the network may wait before it calls a lost host again. */
    default Duration longestPause() {
      return Duration.ZERO;
    }

    /** For about this time, the connection of a failed machine may seem to be open. */
    default Duration idleTimeout() {
      return Duration.ZERO;
    }

    /** Says if another program has deleted or replaced files of this host. */
    default Optional<String> lostFiles() {
      return Optional.empty();
    }

    /** Whether some of these files stay lost, so that the host may not start again. */
    default boolean isDamaged() {
      return false;
    }

    /** Says if the configuration has a limit that the memory of this process cannot bear. */
    default Optional<String> lackOfMemory() {
      return Optional.empty();
    }

    /** As {@code Transport.nameClash}. */
    default Optional<NameClash> nameClash(NodeId host) {
      return Optional.empty();
    }

    /** The host belongs to that cluster, and shows it in its handshakes. */
    default void joined(ClusterId cluster) {}

    /** Whether that group could serve if its replicas worked at all hosts that are not down. */
    default void reachesQuorum(String group, boolean reaches) {}

    /** Whether many replicas wait for a thread, so that what can wait should. */
    default boolean isBusy() {
      return false;
    }

    /** Why the replicas of this host reject writes: its disk or its heap is almost full. */
    default Optional<String> shortage() {
      return Optional.empty();
    }

    /** Why a port of this process rejects writes that the replicas would still take. */
    default Optional<String> shortageOfPort() {
      return Optional.empty();
    }

    /** Makes that the result of {@link #liveness}, before any task that is posted later runs. */
    void publish(Liveness hosts);

    /** What was published last, or {@link Liveness#UNKNOWN}. Any thread. */
    Liveness liveness();

    /** Empty if this host lacks the plugins of that shape, or has not loaded them. Any thread. */
    Optional<ShapeRules> rules(Shape shape);

    /** Always the same object. */
    default StateRoom room() {
      return StateRoom.UNLIMITED;
    }

    /** Begins to start a replica. What is posted to it runs after its start. */
    Running start(ReplicaPlan plan);

    /** That replica was unloaded when this host last ran, and starts only when it is needed. */
    default void staysUnloaded(GroupEntry group, Copy copy) {}

    /** Deletes the records and files of a replica that does not run; then calls back, anywhere. */
    void erase(long number, Runnable then);

    /** Answers {@link HostCore#relay} of that host, on any thread. */
    default void relayed(NodeId from, byte[] call, Request<byte[]> answer) {
      answer.failed(new IllegalArgumentException("this host relays nothing"));
    }

    /** The host's copy of the directory has this entry now. */
    default void changed(GroupEntry group) {}

    /** The host's copy of the directory has these constants now. */
    default void defined(Map<String, String> constants) {}

    /** What the host knows about the hosts has changed. */
    default void changed(List<HostInfo> hosts) {}
  }

  /** A replica with a loop of its own. Any thread; no method blocks. */
  public interface Running {
    /** Returns false, and drops the task, if too many bytes wait already. */
    boolean offer(Consumer<HostedReplica> task, long bytes);

    /** Never drops the task while the replica runs. */
    void post(Consumer<HostedReplica> task);

    /** Whether its present turn has lasted so long that others should act without it. */
    boolean isStuck();

    /**
     * Only on its own loop: as {@link #stop}, if nothing else is using it, and if its users will
     * not notice that another start takes its place. Returns whether it stops.
     *
     * @param idleSinceNanos it refuses if it was asked anything later
     */
    default boolean unload(long idleSinceNanos) {
      return false;
    }

    /** Only on its own loop: tells the {@link StateRoom} the size of the state; then goes on. */
    default void weigh(Runnable then) {
      then.run();
    }

    /** Whether the state machine has restored its snapshot and applied the journal. */
    default boolean isRestored() {
      return true;
    }

    /** Whether the application has not let its state machine start yet. */
    default boolean awaitsApplication() {
      return false;
    }

    /**
     * Closes its state machine for good; it goes on voting, and passing on its log. {@code then}
     * runs afterwards on any thread, unless the replica ends first.
     */
    default void closeMachine(Runnable then) {
      post(replica -> replica.closeMachine(then));
    }

    /** Ends it after its present turn. {@link ReplicaPlan.Link#ended} follows. */
    void stop();
  }
}
