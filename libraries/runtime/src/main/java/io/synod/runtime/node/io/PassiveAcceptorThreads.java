package io.synod.runtime.node.io;

import io.synod.api.effect.MessageHandler;
import io.synod.api.message.Message;
import io.synod.api.model.ClusterId;
import io.synod.api.model.Incarnation;
import io.synod.api.model.InstanceId;
import io.synod.api.model.Member;
import io.synod.api.model.NodeId;
import io.synod.api.plugin.NodeContext;
import io.synod.api.plugin.Plugins;
import io.synod.api.register.PassiveAcceptors;
import io.synod.api.transport.Transport;
import io.synod.codec.KryoCodec;
import io.synod.passive.OwnCluster;
import io.synod.passive.PassiveAcceptorProxy;
import io.synod.reconfig.log.LogReconfigPlugin;
import io.synod.runtime.config.NodeConfig;
import io.synod.runtime.config.PassiveMembers;
import io.synod.runtime.node.monitor.Measurements;
import io.synod.security.SafeLog;
import java.net.URI;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Function;

/**
 * The passive acceptors that this node uses, each with its own thread. Loop thread only. Their
 * answers enter the queue like messages of peers.
 */
public final class PassiveAcceptorThreads implements PassiveAcceptors, AutoCloseable {
  private static final SafeLog LOG = SafeLog.of(PassiveAcceptorThreads.class);

  private static final long MAX_NANOS_TO_END = Duration.ofSeconds(1).toNanos();

  private final NodeConfig config;
  private final PassiveMembers allowed;
  private final NodeContext context;
  private final BiConsumer<NodeId, Message> node;
  private final Function<MessageHandler, Transport.PeerReceiver> inboxes;
  private final Measurements measurements;
  private final SecureRandom random = new SecureRandom();
  private final Map<NodeId, PassiveAcceptorThread> threads = new TreeMap<>();
  private final Map<NodeId, Long> unusedBytes = new TreeMap<>();
  private Set<NodeId> invited = Set.of();
  private OwnCluster cluster = OwnCluster.UNKNOWN;
  private InstanceId durableHere = InstanceId.NONE;
  private InstanceId durableAtPresent = InstanceId.NONE;
  private PassiveAcceptorThread.DurablePrefix prefix = PassiveAcceptorThread.DurablePrefix.NONE;

  /** {@code inboxes} returns a receiver that passes messages to a handler, on the loop. */
  public PassiveAcceptorThreads(NodeConfig config, NodeContext context,
      BiConsumer<NodeId, Message> node,
      Function<MessageHandler, Transport.PeerReceiver> inboxes, Measurements measurements) {
    this.config = config;
    this.allowed = new PassiveMembers(config);
    this.context = context;
    this.node = node;
    this.inboxes = inboxes;
    this.measurements = measurements;
  }

  @Override
  public Optional<String> refused(Member member) {
    return allowed.refused(member);
  }

  @Override
  public Optional<String> failure(NodeId id) {
    return Optional.ofNullable(threads.get(id)).flatMap(PassiveAcceptorThread::failure);
  }

  @Override
  public void cluster(ClusterId id, List<Incarnation> stores) {
    cluster = new OwnCluster(id, stores);
    threads.values().forEach(thread -> thread.cluster(cluster));
  }

  @Override
  public void invited(Set<NodeId> members) {
    invited = members;
    threads.forEach((id, thread) -> thread.invited(members.contains(id)));
  }

  @Override
  public void members(List<Member> known) {
    threads.values().removeIf(thread -> {
      boolean gone = known.stream().noneMatch(member -> isSameUse(member, thread.member()));
      if (gone) {
        thread.close();
        unusedBytes.remove(thread.member().id());
      }
      return gone;
    });
    for (Member member : known) {
      if (!threads.containsKey(member.id())) {
        begin(member);
      }
    }
  }

  /**
   * A change names the store of a new member just before it must vote. A second connection would
   * then have to wait for the locks or the lease of the first one.
   */
  private static boolean isSameUse(Member one, Member other) {
    return one.id().equals(other.id()) && one.address().equals(other.address())
        && one.role() == other.role();
  }

  private void begin(Member member) {
    Optional<String> error = refused(member);
    if (error.isPresent()) {
      LOG.warn("{}; the node does not open it", error.get());
      return;
    }
    NodeId id = member.id();
    var plugin = (Plugins.Passive) config.passives().get(member.address().getScheme());
    Transport.PeerReceiver inbox = inboxes.apply(new Answers(member.address()));
    PassiveAcceptorProxy passiveAcceptorProxy = new PassiveAcceptorProxy(
        context, id, own -> new LogReconfigPlugin().create(own),
        message -> inbox.onMessage(id, message));
    PassiveAcceptorThread thread = new PassiveAcceptorThread(
        "synod-" + context.self() + "-" + id, member, passiveAcceptorProxy,
        () -> plugin.open(
            member.address(), new Plugins.PassiveClient(
                config.cluster(), context.self(), id, Incarnation.random(random)),
            new KryoCodec(), config.settings(), PassiveAcceptorThreads::startHelper),
        plugin.voteBytes(),
        answered -> measurements.tell(
            observer -> observer.passiveAcceptorUsed(id, answered)));
    thread.durablePrefix(prefix);
    thread.cluster(cluster);
    thread.invited(invited.contains(id));
    threads.put(id, thread);
    unusedBytes.put(id, allowed.unusedBytes(member));
    thread.start();
  }

  /** For a test of a store; the thread that opens the store waits for the task. */
  private static void startHelper(Runnable task) {
    Thread helper = new Thread(task, Thread.currentThread().getName() + "-test");
    helper.setDaemon(true);
    helper.start();
  }

  /**
   * Drops answers from an address that the member has left. A change of members would take them
   * for those of the new store, and give the vote to the old one.
   */
  private final class Answers implements MessageHandler {
    private final URI address;

    Answers(URI address) {
      this.address = address;
    }

    @Override
    public void onMessage(NodeId from, Message message) {
      PassiveAcceptorThread current = threads.get(from);
      if (current == null || current.member().address().equals(address)) {
        node.accept(from, message);
      }
    }

    @Override
    public void endOfTurn() {}
  }

  @Override
  public void durablePrefix(InstanceId atAll, InstanceId atMost) {
    prefix = new PassiveAcceptorThread.DurablePrefix(atAll, atMost, durableAtPresent, durableHere);
    threads.values().forEach(thread -> thread.durablePrefix(prefix));
  }

  @Override
  public void ownPrefix(InstanceId upTo) {
    durableHere = upTo;
  }

  @Override
  public void presentPrefix(InstanceId upTo) {
    durableAtPresent = upTo;
  }

  @Override
  public long room() {
    return threads.isEmpty() ? Long.MAX_VALUE : threads.values().stream()
        .mapToLong(thread -> thread.room() - unusedBytes.get(thread.member().id())).min()
        .orElse(Long.MAX_VALUE);
  }

  boolean has(NodeId id) {
    return threads.containsKey(id);
  }

  /** If {@code to} is a passive acceptor, passes the message to it and returns true. */
  boolean take(NodeId to, Message message) {
    PassiveAcceptorThread thread = threads.get(to);
    if (thread == null) {
      return false;
    }
    thread.onMessage(message);
    return true;
  }

  /**
   * Waits for exchanges that are in progress, and interrupts those that take long, so that nothing
   * is written later. It does not wait forever.
   */
  @Override
  public void close() {
    threads.values().forEach(PassiveAcceptorThread::close);
    stillRunning().forEach(PassiveAcceptorThread::interrupt);
    for (PassiveAcceptorThread thread : stillRunning()) {
      LOG.warn("the node closes although passive acceptor {} at {} has not answered",
          thread.member().id(), thread.member().displayAddress());
    }
    threads.clear();
  }

  /** Blocks until the threads have ended, or their time is over. */
  private List<PassiveAcceptorThread> stillRunning() {
    long deadline = System.nanoTime() + MAX_NANOS_TO_END;
    return threads.values().stream().filter(thread -> !thread.ended(deadline)).toList();
  }
}
