package io.synod.testkit.simulator.host;

import io.synod.host.directory.Copy;
import io.synod.serving.host.LazyReplica;
import io.synod.testkit.simulator.world.EventSimulator;
import io.synod.testkit.simulator.world.SeededRandom;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;

/**
 * The replicas of one start of a host as an application holds them, through the {@link LazyReplica}
 * of real hosts. Checks that the calls at each handle reach its nodes once and in order.
 */
final class ReplicaHandles {
  private static final long CALL_BYTES = 100;
  /** Few, so that calls are also refused. */
  private static final long ROOM_BYTES = 8 * CALL_BYTES;
  private static final long TIMEOUT = 2 * EventSimulator.SECOND;
  private static final long RETURN = 200 * EventSimulator.MILLI;
  /** The mean number of calls in a burst. */
  private static final int BURST = 6;

  private final HostWorld world;
  private final RunningHost host;
  private final LazyReplica.Shared shared;
  private final SeededRandom random;
  private final Map<Long, Handle> byNumber = new TreeMap<>();

  ReplicaHandles(HostWorld world, RunningHost host) {
    this.world = world;
    this.host = host;
    this.random = world.simulator.stream("handles at " + host.name());
    this.shared = new LazyReplica.Shared(new AtomicLong(ROOM_BYTES), host.clock()::nanos,
        task -> world.simulator.after(TIMEOUT, task));
  }

  /** The handle of an unloaded replica, or else a new one. */
  Handle forStart(Copy copy) {
    return byNumber.compute(copy.number(), (number, earlier) ->
        earlier != null && earlier.replica.isUnloaded() ? earlier : new Handle(copy));
  }

  Optional<Handle> of(Copy copy) {
    return Optional.ofNullable(byNumber.get(copy.number()));
  }

  void end(long number) {
    Optional.ofNullable(byNumber.remove(number)).ifPresent(handle -> handle.replica.ended());
  }

  /** A handle outlasts the starts of its replica. */
  final class Handle {
    final LazyReplica<RunningReplica> replica;
    private long made;
    private long run;
    private int onTheirWay;
    private int unloads;

    private Handle(Copy copy) {
      this.replica = new LazyReplica<>(
          copy.id(), () -> host.ask(core -> core.load(copy.number())), shared);
    }

    /** Runs the call in a turn of the replica. If it is refused, its caller tries another host. */
    void call(Consumer<RunningReplica> call) {
      long number = ++made;
      replica.request(node -> pass(number, node, call), () -> new LazyReplica.Call<>(
          CALL_BYTES, node -> pass(number, node, call), refusal -> { }));
    }

    private boolean pass(long number, RunningReplica node, Consumer<RunningReplica> call) {
      if (node.isUnloaded()) {
        violated("call " + number + " was given to " + node + ", which is unloaded");
      }
      onTheirWay++;
      node.loop().post(() -> {
        if (number <= run) {
          violated("call " + number + " has reached " + node + " after call " + run);
        }
        onTheirWay--;
        run = number;
        call.accept(node);
      });
      return true;
    }

    void unloaded(RunningReplica node) {
      if (onTheirWay > 0) {
        violated(node + " is unloaded while " + onTheirWay + " calls wait for its turn");
      }
      if (++unloads == 1 && random.nextInt(4) == 0) { // only once, so that the run can quiesce
        world.simulator.after(random.exponential(RETURN), this::callInABurst);
      }
    }

    /** The clients of an idle group seldom return while it is unloaded, or while it stops. */
    private void callInABurst() {
      if (host.loop().runs()) {
        call(node -> { });
        if (random.nextInt(BURST) > 0) {
          world.simulator.after(random.nextLong(EventSimulator.MILLI), this::callInABurst);
        }
      }
    }

    private void violated(String what) {
      world.findings.violated("UnloadingHidesFromCallers",
          "an application has kept its handle of " + replica, what);
    }
  }
}
