package io.synod.runtime.node;

import io.synod.api.effect.Clock;
import io.synod.api.effect.Effects;
import io.synod.api.effect.Links;
import io.synod.api.effect.PluginServices;
import io.synod.api.message.Message;
import io.synod.api.model.Configuration;
import io.synod.api.model.Incarnation;
import io.synod.api.model.Member;
import io.synod.api.model.NodeId;
import io.synod.api.plugin.NodeContext;
import io.synod.api.plugin.Quorums;
import io.synod.api.plugin.Settings;
import io.synod.api.reconfig.CompareAndSetRegister;
import io.synod.api.replication.Outcome;
import io.synod.api.storage.DurableRecord;
import io.synod.broadcast.PipelinedBroadcastPlugin;
import io.synod.consensus.MultiPaxosPlugin;
import io.synod.election.omega.OmegaPlugin;
import io.synod.node.LayerPlugins;
import io.synod.node.NodeCore;
import io.synod.node.Surroundings;
import io.synod.node.plugin.PluginHost;
import io.synod.peers.liveness.LinkWatch;
import io.synod.quorum.MajorityPlugin;
import io.synod.reconfig.log.LogReconfigPlugin;
import io.synod.register.StableRegisterPlugin;
import io.synod.runtime.node.loop.LoopTimers;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * Plays a change of leader with three nodes in memory and in virtual time. Otherwise a node that
 * has never led would load and link that code while the service waits for it, which takes longer
 * than the election itself. It runs no code of the application or of its plugins.
 */
final class Rehearsal implements Clock {
  private static final long STEP_NANOS = Duration.ofMillis(10).toNanos();
  private static final int MAX_STEPS = 500;
  private static final Configuration MEMBERS = new Configuration(
      Stream.of("a", "b", "c").map(id -> Member.initial(id, id + ":1")).toList(),
      MajorityPlugin.NAME);
  private static final boolean COMPLETE = new Rehearsal().play();

  private final Map<NodeId, NodeCore> running = new TreeMap<>();
  private final Queue<Runnable> due = new ArrayDeque<>();
  private final LoopTimers timers = new LoopTimers(this);
  private long nanos;

  private Rehearsal() {}

  /** The first call in a JVM blocks. Returns whether the second leader has decided a command. */
  static boolean playOnce() {
    return COMPLETE;
  }

  private boolean play() {
    MEMBERS.ids().forEach(id -> running.put(id, create(id)));
    running.values().forEach(core -> core.start(true));
    Optional<NodeId> leader = decide();
    leader.ifPresent(id -> {
      running.remove(id);
      running.values().forEach(core -> core.onDown(id));
    });
    return leader.isPresent() && decide().filter(running::containsKey).isPresent();
  }

  private NodeCore create(NodeId id) {
    NodeContext context = new NodeContext(id, new Incarnation(running.size() + 1), MEMBERS,
        new Wires(id), this, timers, new SplittableRandom(running.size()), line -> {},
        Settings.DEFAULTS);
    LayerPlugins plugins = new LayerPlugins(new Quorums(name -> new MajorityPlugin()),
        new LogReconfigPlugin(), new StableRegisterPlugin(), new MultiPaxosPlugin(),
        new OmegaPlugin(), new PipelinedBroadcastPlugin());
    return new NodeCore(plugins.create(context, new LayerPlugins.LayerInputs(
        true, CompareAndSetRegister.NONE, new NoState(), new NoState())), Surroundings.none());
  }

  /** Has a command of each node applied, and returns the leader. */
  private Optional<NodeId> decide() {
    List<Outcome> outcomes = new ArrayList<>();
    running.values().forEach(core -> core.machine().submit(new byte[1], outcomes::add));
    for (int step = 0; step < MAX_STEPS && outcomes.size() < running.size(); step++) {
      for (int left = due.size(); left > 0; left--) {
        due.remove().run();
      }
      nanos += STEP_NANOS;
      timers.fire();
      running.values().forEach(NodeCore::endOfTurn);
    }
    return running.values().iterator().next().leadership().leader()
        .filter(leader -> outcomes.stream().anyMatch(Outcome.Applied.class::isInstance));
  }

  @Override
  public long nanos() {
    return nanos;
  }

  @Override
  public long wallMillis() {
    return TimeUnit.NANOSECONDS.toMillis(nanos);
  }

  /** Delivers in the next step, and stores nothing. */
  private final class Wires implements Effects {
    private final PluginHost plugins = new PluginHost();
    private final LinkWatch links = new LinkWatch();
    private final NodeId self;

    Wires(NodeId self) {
      this.self = self;
    }

    @Override
    public void sendNow(NodeId to, Message message) {
      due.add(() -> {
        if (running.containsKey(self) && running.containsKey(to)) {
          running.get(to).onMessage(self, message);
        }
      });
    }

    @Override
    public void sendAfterSync(NodeId to, Message message) {
      sendNow(to, message);
    }

    @Override
    public void afterSync(Runnable then) {
      due.add(then);
    }

    @Override
    public Links links() {
      return links;
    }

    @Override
    public PluginServices plugins() {
      return plugins;
    }

    @Override
    public void persist(DurableRecord record) {}

    @Override
    public void dropBeforeCheckpoint() {}
  }
}
