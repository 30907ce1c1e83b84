package io.synod.testkit.contracts;

import io.synod.api.effect.Clock;
import io.synod.api.effect.Effects;
import io.synod.api.effect.PluginServices;
import io.synod.api.event.AcceptorEvent;
import io.synod.api.message.Message;
import io.synod.api.message.RegisterMessage;
import io.synod.api.message.RegisterMessage.Reply;
import io.synod.api.model.Ballot;
import io.synod.api.model.Configuration;
import io.synod.api.model.Incarnation;
import io.synod.api.model.InstanceId;
import io.synod.api.model.Member;
import io.synod.api.model.NodeId;
import io.synod.api.plugin.NodeContext;
import io.synod.api.plugin.Plugins;
import io.synod.api.plugin.Settings;
import io.synod.api.reconfig.ConfigurationSource;
import io.synod.api.register.LocalAcceptor;
import io.synod.api.storage.DurableRecord;
import io.synod.node.plugin.PluginHost;
import io.synod.reconfig.log.LogReconfigPlugin;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;

/** One acceptor that records everything it does, with a journal to restart it from. */
final class AcceptorHarness {
  static final Configuration THREE = new Configuration(
      List.of(Member.initial("n1", "a:1"), Member.initial("n2", "b:1"),
          Member.initial("n3", "c:1")), "majority");
  static final NodeId SELF = NodeId.of("n1");

  static final Incarnation STORE = new Incarnation(7);
  /** Longer than any lease, during which an acceptor may stay silent. */
  private static final long LEASES_END = Duration.ofHours(1).toNanos();
  private static final int MAX_TIMERS = 100;

  private final Plugins.Register plugin;
  private final Settings settings;
  private final List<DurableRecord> journal = new ArrayList<>();
  private final List<Answer> answers = new ArrayList<>();
  private final VirtualTime time = new VirtualTime();
  private final List<AcceptorEvent> events = new ArrayList<>();
  /** The length of the journal that the running task has waited for. */
  private int forced;
  private ConfigurationSource configurations;
  private PluginHost plugins;
  private LocalAcceptor acceptor;

  /**
   * One answer, with the length of the journal at that time, and whether it was sent after a force.
   */
  record Answer(NodeId to, Reply reply, int journal, boolean waited) {}

  AcceptorHarness(Plugins.Register plugin, Settings settings) {
    this.plugin = plugin;
    this.settings = settings;
    start();
  }

  private void start() {
    plugins = new PluginHost();
    NodeContext context = new NodeContext(SELF, STORE, THREE, new Recorder(),
        new Time(), time::after, new Random(1), line -> {}, settings);
    time.cancelAll();
    configurations = new LogReconfigPlugin().create(context);
    acceptor = plugin.acceptor(context, configurations);
    acceptor.onEvent(events::add);
    journal.forEach(plugins::recover);
    plugins.start(context, context.log());
  }

  /** Restarts the acceptor from its journal, as the first store of its id. */
  void restart() {
    restartAtOnce();
    time.moveTo(now() + LEASES_END);
    runTimers(0);
  }

  void restartAtOnce() {
    start();
    for (DurableRecord record : journal()) {
      configurations.recover(record);
      acceptor.recover(record);
    }
    acceptor.confirmFirstStore(true);
  }

  /** Replaces the journal by a checkpoint, beside a snapshot up to {@code decided}. */
  void compact(InstanceId decided) {
    DurableRecord checkpoint = acceptor.checkpoint(new LocalAcceptor.CheckpointContext(
        1, true, Map.of(), configurations.eras(), Ballot.BOTTOM, decided));
    journal.clear();
    journal.add(checkpoint);
    plugins.checkpointed();
  }

  /** An acceptor may collect its answers for a while. */
  private void runTimers(long patience) {
    long end = now() + patience;
    int left = MAX_TIMERS;
    while (left > 0 && time.runNext(answers.isEmpty() ? end : now())) {
      left--;
    }
  }

  long now() {
    return time.now();
  }

  List<AcceptorEvent> events() {
    return List.copyOf(events);
  }

  LocalAcceptor acceptor() {
    return acceptor;
  }

  List<DurableRecord> journal() {
    return List.copyOf(journal);
  }

  /** The answers to a request of the ballot's owner. */
  List<Answer> ask(RegisterMessage.Request request) {
    return askAs(request.ballot().proposer(), request);
  }

  List<Answer> askAs(NodeId from, RegisterMessage.Request request) {
    answers.clear();
    acceptor.onRequest(from, request);
    runTimers(LayerTestCluster.PATIENCE_MS * LayerTestCluster.MS);
    return List.copyOf(answers);
  }

  private final class Recorder implements Effects {
    @Override
    public void persist(DurableRecord record) {
      journal.add(record);
    }

    @Override
    public void sendAfterSync(NodeId to, Message message) {
      record(to, message, true);
    }

    @Override
    public void sendNow(NodeId to, Message message) {
      record(to, message, forced == journal.size());
    }

    private void record(NodeId to, Message message, boolean waited) {
      if (message instanceof Reply reply) {
        answers.add(new Answer(to, reply, journal.size(), waited));
      }
    }

    @Override
    public void afterSync(Runnable then) {
      forced = journal.size();
      then.run();
      forced = 0;
    }

    @Override
    public PluginServices plugins() {
      return plugins;
    }

    @Override
    public void dropBeforeCheckpoint() {
      throw new AssertionError("an acceptor must not decide which part of the journal is deleted");
    }
  }

  private final class Time implements Clock {
    @Override
    public long nanos() {
      return time.now();
    }

    @Override
    public long wallMillis() {
      throw new AssertionError("an acceptor must not read the wall clock");
    }
  }
}
