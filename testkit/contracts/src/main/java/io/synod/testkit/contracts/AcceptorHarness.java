package io.synod.testkit.contracts;

import io.synod.api.effect.Clock;
import io.synod.api.effect.Effects;
import io.synod.api.effect.PluginServices;
import io.synod.api.message.Message;
import io.synod.api.message.PluginMessage;
import io.synod.api.message.RegisterMessage;
import io.synod.api.message.RegisterMessage.Reply;
import io.synod.api.model.Configuration;
import io.synod.api.model.Incarnation;
import io.synod.api.model.Member;
import io.synod.api.model.NodeId;
import io.synod.api.plugin.NodeContext;
import io.synod.api.plugin.Plugins;
import io.synod.api.plugin.Settings;
import io.synod.api.register.LocalAcceptor;
import io.synod.api.storage.DurableRecord;
import io.synod.node.plugin.PluginHost;
import io.synod.reconfig.log.LogReconfigPlugin;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;

/** One acceptor that records everything it does, with a journal to restart it from. */
final class AcceptorHarness {
  static final Configuration THREE = new Configuration(
      List.of(Member.initial("n1", "a:1"), Member.initial("n2", "b:1"),
          Member.initial("n3", "c:1")), "majority");
  static final NodeId SELF = NodeId.of("n1");

  private final Plugins.Register plugin;
  private final Settings settings;
  private final List<DurableRecord> journal = new ArrayList<>();
  private final List<Answer> answers = new ArrayList<>();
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
    NodeContext context = new NodeContext(SELF, new Incarnation(7), THREE, new Recorder(),
        new Frozen(), (delay, task) -> () -> {}, new Random(1), line -> {}, settings);
    acceptor = plugin.acceptor(context, new LogReconfigPlugin().create(context));
    journal.forEach(plugins::recover);
    plugins.start(context, context.log());
  }

  /** Restarts the acceptor from its journal, as the first store of its id. */
  void restart() {
    start();
    List.copyOf(journal).forEach(acceptor::recover);
    acceptor.confirmFirstStore(true);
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
      record(to, message, false);
    }

    private void record(NodeId to, Message message, boolean waited) {
      if (!(message instanceof PluginMessage)) {
        answers.add(new Answer(to, (Reply) message, journal.size(), waited));
      }
    }

    @Override
    public void afterSync(Runnable then) {
      then.run();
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

  /** An acceptor must not depend on time. */
  private static final class Frozen implements Clock {
    @Override
    public long nanos() {
      return 0;
    }

    @Override
    public long wallMillis() {
      throw new AssertionError("an acceptor must not read the wall clock");
    }
  }
}
