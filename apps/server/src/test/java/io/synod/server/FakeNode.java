package io.synod.server;

import io.synod.api.membership.Membership;
import io.synod.api.model.Ballot;
import io.synod.api.model.Configuration;
import io.synod.api.model.Era;
import io.synod.api.model.Incarnation;
import io.synod.api.model.InstanceId;
import io.synod.api.model.Member;
import io.synod.api.model.NodeId;
import io.synod.api.node.Node;
import io.synod.api.node.NodeListener;
import io.synod.api.node.NodeResources;
import io.synod.api.node.NodeStatus;
import io.synod.api.replication.Limits;
import io.synod.api.replication.Outcome;
import io.synod.api.replication.ReadMode;
import io.synod.api.replication.ReadOutcome;
import io.synod.api.replication.StateComparison;
import io.synod.api.replication.StateMachine;
import io.synod.api.storage.SnapshotInfo;
import io.synod.runtime.node.monitor.ProcessResources;
import io.synod.server.kv.KeyValueMachine;
import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.UnaryOperator;

/**
 * A key-value state machine with the interface of a node, on one thread. A test can delay or refuse
 * its commands and reads.
 */
public final class FakeNode implements Node {
  /** The number of bytes that it sends as a backup. */
  public static final int BACKUP_LENGTH = 1 << 20;

  private Limits limits = Limits.DEFAULT;
  private final KeyValueMachine machine = new KeyValueMachine();
  private final ExecutorService loop = Executors.newSingleThreadExecutor();
  private final CompletableFuture<Void> stopped = new CompletableFuture<>();
  private final Queue<Runnable> heldCommands = new ArrayDeque<>();
  private final Queue<Runnable> heldReads = new ArrayDeque<>();
  private final List<ReadMode> modes = Collections.synchronizedList(new ArrayList<>());
  private final List<InstanceId> minima = Collections.synchronizedList(new ArrayList<>());
  private boolean holdingCommands;
  private boolean holdingReads;
  private volatile Outcome refusal;
  private volatile NodeResources resources = new NodeResources() {};
  private volatile boolean readsRefused;
  private volatile boolean leaderless;
  private volatile boolean cutOff;
  private volatile int logFormat = 2;
  private volatile Membership membership = new FakeMembership();
  private volatile Configuration configuration = new Configuration(
      List.of(Member.initial("n1", "127.0.0.1:7371")), "majority");
  private final AtomicLong time = new AtomicLong(1_000_000);
  private final AtomicLong instance = new AtomicLong();

  @Override
  public CompletionStage<Outcome> submit(byte[] command) {
    CompletableFuture<Outcome> done = new CompletableFuture<>();
    loop.execute(() -> {
      if (refusal != null) {
        done.complete(refusal);
      } else if (holdingCommands) {
        heldCommands.add(() -> apply(command, done));
      } else {
        apply(command, done);
      }
    });
    return done;
  }

  private void apply(byte[] command, CompletableFuture<Outcome> done) {
    InstanceId at = InstanceId.of(instance.incrementAndGet());
    byte[] result =
        machine.apply(new At(at, time.get(), logFormat), ByteBuffer.wrap(command));
    done.complete(new Outcome.Applied(at, result));
  }

  @Override
  public CompletionStage<ReadOutcome> read(ReadMode mode, InstanceId minIndex, byte[] query) {
    CompletableFuture<ReadOutcome> done = new CompletableFuture<>();
    modes.add(mode);
    minima.add(minIndex);
    loop.execute(() -> {
      if (readsRefused) {
        done.complete(new ReadOutcome.Unavailable("no quorum"));
      } else if (holdingReads) {
        heldReads.add(() -> answer(query, done));
      } else {
        answer(query, done);
      }
    });
    return done;
  }

  private void answer(byte[] query, CompletableFuture<ReadOutcome> done) {
    byte[] result = machine.query(ByteBuffer.wrap(query));
    done.complete(new ReadOutcome.Answer(InstanceId.of(instance.get()), result));
  }

  /** From now on commands wait until {@link #releaseCommands}. */
  public void holdCommands() {
    loop.execute(() -> holdingCommands = true);
  }

  /** How many commands are held. */
  public int heldCommands() {
    return CompletableFuture.supplyAsync(heldCommands::size, loop).join();
  }

  /** Applies what was held. */
  public void releaseCommands() {
    loop.execute(() -> {
      holdingCommands = false;
      heldCommands.forEach(Runnable::run);
      heldCommands.clear();
    });
  }

  /** From now on reads wait until {@link #releaseReads}. */
  public void holdReads() {
    loop.execute(() -> holdingReads = true);
  }

  /** Answers what was held. */
  public void releaseReads() {
    loop.execute(() -> {
      holdingReads = false;
      heldReads.forEach(Runnable::run);
      heldReads.clear();
    });
  }

  /** Gives this outcome to every command; null applies commands again. */
  public void refuse(Outcome outcome) {
    refusal = outcome;
  }

  /** Whether reads get no answer. */
  public void refuseReads(boolean refused) {
    readsRefused = refused;
  }

  /** Sets the members. */
  public void members(Member... members) {
    configuration = new Configuration(List.of(members), "majority");
  }

  /** Sets the version of the log format. */
  public void logFormat(int version) {
    logFormat = version;
  }

  /** Whether no leader is known. */
  public void setLeaderless(boolean value) {
    leaderless = value;
  }

  /** Advances log time. */
  public void passMillis(long millis) {
    time.addAndGet(millis);
  }

  /** Commands applied. */
  public long applied() {
    return instance.get();
  }

  /** The modes of the reads asked for. */
  public List<ReadMode> modes() {
    return modes;
  }

  /** The least indices of the reads asked for. */
  public List<InstanceId> minima() {
    return minima;
  }

  /** From now on it knows no leader, and says that the other nodes may go on. */
  public void cutOff() {
    leaderless = true;
    cutOff = true;
  }

  @Override
  public CompletionStage<NodeStatus> status() {
    NodeId self = NodeId.of("n1");
    InstanceId at = InstanceId.of(instance.get());
    return CompletableFuture.completedFuture(new NodeStatus(self, Incarnation.FIRST_STORE, 1,
        leaderless ? Optional.empty() : Optional.of(self), !leaderless, true, Ballot.BOTTOM,
        Era.ZERO, configuration, at, at, at.number(), InstanceId.FIRST, InstanceId.NONE,
        Optional.empty(), 0, leaderless ? Optional.of("no leader is known") : Optional.empty(),
        cutOff, Optional.empty(), logFormat));
  }

  @Override
  public CompletionStage<Limits> limits() {
    return CompletableFuture.completedFuture(limits);
  }

  @Override
  public CompletionStage<Limits> changeLimits(UnaryOperator<Limits> change) {
    limits = change.apply(limits);
    return limits();
  }

  @Override
  public CompletionStage<SnapshotInfo> snapshot() {
    return CompletableFuture.completedFuture(new SnapshotInfo(InstanceId.of(instance.get()), 123));
  }

  @Override
  public CompletionStage<InputStream> backup() {
    return CompletableFuture.completedFuture(new ByteArrayInputStream(new byte[BACKUP_LENGTH]));
  }

  /** One replica of four differs, and one is down. */
  @Override
  public CompletionStage<StateComparison> verify() {
    SortedMap<NodeId, StateComparison.Hash> hashes = new TreeMap<>();
    Map.of("n1", "aa", "n2", "aa", "n3", "bb").forEach(
        (node, hash) -> hashes.put(NodeId.of(node), new StateComparison.Hash("1", hash)));
    return CompletableFuture.completedFuture(new StateComparison(
        InstanceId.of(5), hashes, new TreeMap<>(Map.of(NodeId.of("n4"), "it did not answer"))));
  }

  @Override
  public void addListener(NodeListener listener) {
    listener.configurationChanged(Era.ZERO, configuration);
  }

  @Override
  public void removeListener(NodeListener listener) {
    throw new UnsupportedOperationException("no server listens");
  }

  /** Lets this directory be the node's. */
  public void directory(Path directory) {
    resources = new ProcessResources(directory, Optional::empty);
  }

  @Override
  public NodeResources resources() {
    return resources;
  }

  @Override
  public CompletionStage<Void> stopped() {
    return stopped;
  }

  /** What {@link #membership} gives from now on. */
  public void membership(Membership fake) {
    membership = fake;
  }

  @Override
  public Membership membership() {
    return membership;
  }

  @Override
  public void close() {
    loop.shutdown();
    stopped.complete(null);
  }

  @Override
  public void kill() {
    loop.shutdownNow();
    stopped.completeExceptionally(new IllegalStateException("killed"));
  }

  private record At(InstanceId instance, long timeMillis, int logFormat)
      implements StateMachine.Context {}
}
