package io.synod.testkit.contracts;

import io.synod.api.effect.Clock;
import io.synod.api.effect.Effects;
import io.synod.api.effect.PluginServices;
import io.synod.api.effect.Timers;
import io.synod.api.election.LeaderSupport;
import io.synod.api.election.WeakLeaderElection;
import io.synod.api.message.ElectionMessage;
import io.synod.api.message.Message;
import io.synod.api.message.PluginMessage;
import io.synod.api.model.Configuration;
import io.synod.api.model.Incarnation;
import io.synod.api.model.Member;
import io.synod.api.model.NodeId;
import io.synod.api.plugin.NodeContext;
import io.synod.api.plugin.Plugins;
import io.synod.api.plugin.Quorums;
import io.synod.api.plugin.Settings;
import io.synod.api.storage.DurableRecord;
import io.synod.api.storage.DurableRecord.PluginRecord;
import io.synod.node.plugin.PluginHost;
import io.synod.quorum.ExplicitPlugin;
import io.synod.quorum.FlexiblePlugin;
import io.synod.quorum.GridPlugin;
import io.synod.quorum.MajorityPlugin;
import io.synod.quorum.WeightedPlugin;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/**
 * The processes n1 … nn with their elections, under virtual time. Links can be cut in one
 * direction. The seed determines the whole run.
 */
final class SimulatedElections {
  static final long MS = 1_000_000;
  /** A crash loses the records that are younger than this. */
  private static final long FORCE_NANOS = 5 * MS;

  private static final Map<String, Plugins.Quorum> QUORUMS = Map.of(
      "majority", new MajorityPlugin(), "weighted", new WeightedPlugin(),
      "explicit", new ExplicitPlugin(), "grid", new GridPlugin(),
      "flexible", new FlexiblePlugin());
  private static final Function<Configuration, LeaderSupport> SUPPORT =
      LeaderSupport.of(new Quorums(QUORUMS::get), true);

  private final Plugins.Election plugin;
  private final Random random;
  private final Settings settings;
  private final Configuration configuration;
  private final Map<NodeId, Process> processes = new LinkedHashMap<>();
  private final VirtualTime clock = new VirtualTime();
  private final Set<String> cutLinks = new LinkedHashSet<>();
  private double loss;
  private int slowestMs = 2;

  SimulatedElections(Plugins.Election plugin, Settings settings, int size, long seed) {
    this(plugin, settings, initialConfiguration(size), seed);
  }

  SimulatedElections(
      Plugins.Election plugin, Settings settings, Configuration configuration, long seed) {
    this.plugin = plugin;
    this.random = new Random(seed);
    this.settings = settings;
    this.configuration = configuration;
    configuration.ids().forEach(id -> processes.put(id, new Process(id)));
  }

  static Configuration initialConfiguration(int size) {
    return new Configuration(IntStream.rangeClosed(1, size)
        .mapToObj(i -> Member.initial("n" + i, "host" + i + ":1")).toList(), "majority");
  }

  void startAll() {
    processes.keySet().forEach(id -> start(id.name()));
  }

  /** Starts a process that is down: its start count grows by one and its memory is lost. */
  void start(String id) {
    process(id).boot();
  }

  void crash(String id) {
    process(id).run++;
    process(id).election = null;
  }

  boolean isUp(String id) {
    return process(id).election != null;
  }

  /** Pauses the process; its messages wait. */
  void stall(String id, long millis) {
    process(id).stalledUntil = clock.now() + millis * MS;
  }

  void cut(String from, String to) {
    cutLinks.add(from + ">" + to);
  }

  void cutBoth(String one, String other) {
    cut(one, other);
    cut(other, one);
  }

  void isolate(String id) {
    ids().forEach(other -> cutBoth(id, other));
  }

  void healLinks() {
    cutLinks.clear();
  }

  void lossy(double probability, int slowestMillis) {
    loss = probability;
    slowestMs = slowestMillis;
  }

  void run(long millis) {
    runUntil(millis, world -> false);
  }

  /**
   * Runs until the condition holds; returns the milliseconds that this took, or -1 if it did not
   * hold in time.
   */
  long runUntil(long millis, Predicate<SimulatedElections> holds) {
    long began = clock.now();
    long end = clock.now() + millis * MS;
    while (clock.runNext(end)) {
      if (holds.test(this)) {
        return (clock.now() - began) / MS;
      }
    }
    clock.moveTo(end);
    return -1;
  }

  List<String> ids() {
    return processes.keySet().stream().map(NodeId::name).toList();
  }

  List<String> up() {
    return ids().stream().filter(this::isUp).toList();
  }

  WeakLeaderElection election(String id) {
    return process(id).election;
  }

  /** The leader that a process trusts, or "-" if it knows none. */
  String leaderAt(String id) {
    return process(id).election.leader().map(NodeId::name).orElse("-");
  }

  /** The leaders that the running processes trust, without duplicates. */
  Set<String> leaders() {
    Set<String> all = new LinkedHashSet<>();
    up().forEach(id -> all.add(leaderAt(id)));
    return all;
  }

  boolean agreed() {
    return leaders().size() == 1 && isUp(leaders().iterator().next().replace("-", "n1"))
        && !leaders().contains("-");
  }

  /** All changes of the leader that a process has seen since its first start. */
  List<String> history(String id) {
    return process(id).history;
  }

  void forgetHistory() {
    processes.values().forEach(process -> {
      process.history.clear();
      process.sent.clear();
    });
  }

  /** Every line noted by any process. */
  List<String> notes() {
    return processes.values().stream().flatMap(p -> p.notes.stream()).toList();
  }

  /** Everything that a process sent, as "receiver message". */
  List<String> sent(String id) {
    return process(id).sent.stream().map(sent -> sent.to() + " " + sent.message()).toList();
  }

  /** What a process sent last. */
  ElectionMessage lastSent(String id) {
    List<Sent> sent = process(id).sent;
    return sent.get(sent.size() - 1).message();
  }

  void boots(String id, long count) {
    process(id).boots = count;
  }

  private Process process(String id) {
    return processes.get(NodeId.of(id));
  }

  private record Sent(NodeId to, ElectionMessage message) {}

  /** One process with its restarts. Timers and messages of an earlier run have no effect. */
  private final class Process implements Effects, Timers, Clock {
    private final NodeId id;
    private final long clockOrigin = random.nextLong();
    private final List<String> history = new ArrayList<>();
    /** As long as no message is lost, a link keeps the order, like a connection. */
    private final Map<NodeId, Long> arrivals = new LinkedHashMap<>();
    private final List<String> notes = new ArrayList<>();
    private final List<Sent> sent = new ArrayList<>();
    private final List<DurableRecord> forced = new ArrayList<>();
    private PluginHost plugins;
    private WeakLeaderElection election;
    private boolean stores;
    private long boots;
    private int run;
    private long stalledUntil;

    Process(NodeId id) {
      this.id = id;
    }

    void boot() {
      if (election != null) {
        throw new IllegalStateException(id + " is up");
      }
      boots++;
      plugins = new PluginHost();
      NodeContext context = new NodeContext(id, Incarnation.FIRST_STORE,
          configuration, this, this, this, new Random(random.nextLong()), notes::add, settings);
      election = plugin.create(context, SUPPORT);
      election.onChange(next -> history.add(next.map(NodeId::name).orElse("-")));
      forced.forEach(plugins::recover);
      plugins.start(context, line -> {
        throw new AssertionError(id + " must accept the messages of its own plugin, but " + line);
      });
      election.start(boots);
    }

    private void later(long time, Runnable task) {
      int scheduledIn = run;
      clock.at(time, () -> {
        if (run != scheduledIn || election == null) {
          return;
        }
        if (clock.now() < stalledUntil) {
          later(stalledUntil, task);
        } else {
          task.run();
        }
      });
    }

    @Override
    public void sendNow(NodeId to, Message message) {
      if (!(message instanceof PluginMessage)) {
        sent.add(new Sent(to, (ElectionMessage) message));
      }
      Process receiver = processes.get(to);
      if (receiver == null || random.nextDouble() < loss) {
        return;
      }
      long delay = MS / 5 + (long) (random.nextDouble() * slowestMs * MS);
      long arrival = clock.now() + delay;
      if (loss == 0) {
        arrival = Math.max(arrival, arrivals.getOrDefault(to, 0L));
        arrivals.put(to, arrival);
      }
      clock.at(arrival, () -> {
        if (!cutLinks.contains(id + ">" + to) && receiver.election != null) {
          receiver.later(clock.now(), () -> receiver.hear(id, message));
        }
      });
    }

    private void hear(NodeId from, Message message) {
      election.onHeartbeat(from);
      if (message instanceof PluginMessage own) {
        plugins.onMessage(from, own);
      } else {
        election.onMessage(from, (ElectionMessage) message);
      }
    }

    @Override
    public Timer after(long delayNanos, Runnable task) {
      boolean[] cancelled = {false};
      later(clock.now() + delayNanos, () -> {
        if (!cancelled[0]) {
          task.run();
        }
      });
      return () -> cancelled[0] = true;
    }

    @Override
    public long nanos() {
      return clockOrigin + clock.now();
    }

    @Override
    public long wallMillis() {
      throw new AssertionError("an election must not read the wall clock");
    }

    @Override
    public void persist(DurableRecord record) {
      if (!(record instanceof PluginRecord)) {
        throw new AssertionError("an election stores only records of its plugin, not " + record);
      }
      stores = true;
      later(clock.now() + FORCE_NANOS, () -> forced.add(record));
    }

    @Override
    public void sendAfterSync(NodeId to, Message message) {
      if (!(message instanceof PluginMessage)) {
        throw new AssertionError("heartbeats must not wait for the disk");
      }
      later(clock.now() + FORCE_NANOS, () -> sendNow(to, message));
    }

    @Override
    public void afterSync(Runnable then) {
      if (!stores) {
        throw new AssertionError("an election that stores nothing must not wait for the disk");
      }
      later(clock.now() + FORCE_NANOS, then);
    }

    @Override
    public PluginServices plugins() {
      return plugins;
    }

    @Override
    public void dropBeforeCheckpoint() {
      throw new AssertionError("no election deletes parts of the journal");
    }
  }
}
