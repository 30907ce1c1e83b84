package io.synod.testkit.fake;

import io.synod.api.effect.Clock;
import io.synod.api.effect.Effects;
import io.synod.api.effect.Links;
import io.synod.api.effect.PluginServices;
import io.synod.api.effect.Timers;
import io.synod.api.message.Message;
import io.synod.api.model.Configuration;
import io.synod.api.model.Incarnation;
import io.synod.api.model.InstanceId;
import io.synod.api.model.Member;
import io.synod.api.model.NodeId;
import io.synod.api.plugin.NodeContext;
import io.synod.api.plugin.Settings;
import io.synod.api.replication.Outcome;
import io.synod.api.storage.DurableRecord;
import io.synod.peers.liveness.LinkWatch;
import io.synod.peers.retransmission.Retransmission;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;

/** The context of a layer in a test: records its effects, with a clock that the test advances. */
public final class LayerHarness implements Effects, Timers, Clock {
  public static final NodeId N1 = NodeId.of("n1");
  public static final NodeId N2 = NodeId.of("n2");
  public static final NodeId N3 = NodeId.of("n3");
  public static final NodeId N4 = NodeId.of("n4");
  public static final Incarnation STORE = new Incarnation(7);
  public static final Configuration THREE = members("n1", "n2", "n3");

  private final NodeId self;
  private final Incarnation store;
  private final List<DurableRecord> persisted = new ArrayList<>();
  private final List<Sent> sent = new ArrayList<>();
  private final List<Message> afterDisk = new ArrayList<>();
  private final List<Runnable> whenDurable = new ArrayList<>();
  private final List<String> notes = new ArrayList<>();
  private final List<Due> due = new ArrayList<>();
  private final LinkWatch links = new LinkWatch();
  private PluginServices plugins = PluginServices.UNAVAILABLE;
  private int dropped;
  private boolean hangs;
  private final Random random;
  private long now;
  private long wall = 4000;

  /** A message and its receiver. */
  public record Sent(NodeId to, Message message) {}

  private record Due(long at, Runnable task) {}

  public LayerHarness() {
    this(N1, STORE);
  }

  public LayerHarness(NodeId self, Incarnation store) {
    this.self = self;
    this.store = store;
    this.random = new Random(store.number());
  }

  public NodeContext context(Settings settings) {
    return context(THREE, settings);
  }

  public NodeContext context(Configuration initial, Settings settings) {
    return new NodeContext(
        self, store, initial, this, this, this, random, notes::add,
        settings);
  }

  public Retransmission retransmission(Runnable resend) {
    return new Retransmission(this, this, 10_000_000, 40_000_000, resend);
  }

  /** A configuration of initial members of these names. */
  public static Configuration members(String... names) {
    List<Member> members = new ArrayList<>();
    for (String name : names) {
      members.add(Member.initial(name, name + ":1"));
    }
    return new Configuration(members, "majority");
  }

  public static InstanceId at(long number) {
    return InstanceId.of(number);
  }

  public static byte[] bytes(String text) {
    return text.getBytes(StandardCharsets.US_ASCII);
  }

  public static Outcome applied(long instance, String result) {
    return new Outcome.Applied(at(instance), bytes(result));
  }

  /** An answer of the log. */
  public static String text(Outcome outcome) {
    return outcome instanceof Outcome.Applied applied
        ? "at " + applied.instance() + " " + text(applied.result()) : outcome.toString();
  }

  public static String text(byte[] bytes) {
    return new String(bytes, StandardCharsets.US_ASCII);
  }

  public List<DurableRecord> takePersisted() {
    List<DurableRecord> taken = List.copyOf(persisted);
    persisted.clear();
    return taken;
  }

  public List<Sent> takeSent() {
    List<Sent> taken = List.copyOf(sent);
    sent.clear();
    return taken;
  }

  /** Whether all of these wait for what was persisted before. */
  public boolean waitForDisk(List<Sent> messages) {
    return messages.stream().allMatch(s -> afterDisk.stream().anyMatch(m -> m == s.message()));
  }

  public List<String> notes() {
    return notes;
  }

  /** Moves the wall clock. */
  public void moveWall(long millis) {
    wall += millis;
  }

  public int dropped() {
    return dropped;
  }

  public int timers() {
    return due.size();
  }

  /** The disk is done with everything so far. */
  public void forced() {
    List<Runnable> ready = List.copyOf(whenDurable);
    whenDurable.clear();
    ready.forEach(Runnable::run);
  }

  /** From now on the disk does not answer: what waits for it never leaves. */
  public void hang() {
    hangs = true;
    whenDurable.clear();
  }

  /** Lets time pass in which no timer runs, as in a long garbage collection. */
  public void pause(long millis) {
    now += millis * 1_000_000;
  }

  /** Lets time pass in steps of a millisecond. */
  public void advance(long millis) {
    for (long i = 0; i < millis; i++) {
      now += 1_000_000;
      for (Due entry : List.copyOf(due)) {
        if (entry.at() <= now && due.remove(entry)) {
          entry.task().run();
        }
      }
    }
  }

  @Override
  public Timer after(long delayNanos, Runnable task) {
    Due entry = new Due(now + delayNanos, task);
    due.add(entry);
    return () -> due.remove(entry);
  }

  @Override
  public long nanos() {
    return now;
  }

  @Override
  public long wallMillis() {
    return wall + now / 1_000_000;
  }

  @Override
  public void persist(DurableRecord record) {
    persisted.add(record);
  }

  @Override
  public void sendAfterSync(NodeId to, Message message) {
    if (!hangs) {
      sent.add(new Sent(to, message));
      afterDisk.add(message);
    }
  }

  @Override
  public void sendNow(NodeId to, Message message) {
    sent.add(new Sent(to, message));
  }

  @Override
  public void afterSync(Runnable then) {
    if (!hangs) {
      whenDurable.add(then);
    }
  }

  @Override
  public Links links() {
    return links;
  }

  /** A whole node needs them. */
  public void offer(PluginServices services) {
    plugins = services;
  }

  @Override
  public PluginServices plugins() {
    return plugins;
  }

  @Override
  public void dropBeforeCheckpoint() {
    dropped++;
  }
}
