package io.synod.testkit.simulator.workload;

import io.synod.abd.AbdReplica;
import io.synod.testkit.linearizability.Operation;
import io.synod.testkit.simulator.node.SimulatedNode;
import io.synod.testkit.simulator.world.EventSimulator;
import io.synod.testkit.simulator.world.SeededRandom;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/**
 * A client of atomic registers. It executes one operation after the other, each at any node. If it
 * gets no answer, it continues with another operation; an unanswered write may take effect at any
 * later time.
 */
public final class SimulatedAbdClient {
  private static final long TIMEOUT = 2 * EventSimulator.SECOND;
  private static final long NETWORK = 300_000;

  private final EventSimulator simulator;
  private final List<SimulatedNode> nodes;
  private final AbdWorkload load;
  private final SeededRandom random;
  private final int number;
  private final List<Call> calls = new ArrayList<>();
  private long written;
  private boolean finishing;
  private int finalAnswers;

  public SimulatedAbdClient(EventSimulator simulator, List<SimulatedNode> nodes, AbdWorkload load,
      int number) {
    this.simulator = simulator;
    this.nodes = nodes;
    this.load = load;
    this.number = number;
    this.random = simulator.stream("register client " + number);
  }

  /** One operation, recorded when it was requested. */
  private static final class Call {
    private final String name;
    private final String written;
    private final long invoked;
    private String found;
    private Map<String, String> snapshot;
    private long returned = Operation.NEVER;

    Call(String name, String written, long invoked) {
      this.name = name;
      this.written = written;
      this.invoked = invoked;
    }

    Operation operation(int client) {
      return written == null ? Operation.read(client, name, found, invoked, returned)
          : Operation.write(client, name, written, invoked, returned);
    }

    /** The same for the {@link SnapshotModel}. */
    Operation onAllRegisters(int client) {
      if (written != null) {
        return Operation.write(client, SnapshotModel.KEY, Map.of(name, written), invoked, returned);
      }
      return Operation.read(client, SnapshotModel.KEY,
          snapshot != null ? snapshot : Map.of(name, found == null ? "" : found), invoked,
          returned);
    }

    /** Whether the operation matters for the history: a read without an answer does not. */
    boolean counts() {
      return written != null || returned != Operation.NEVER;
    }
  }

  public void start() {
    simulator.after(random.exponential(load.thinkNanos()), this::next);
  }

  /**
   * After the current operation, the client does one write and then one read of each register, and
   * repeats each until it is answered.
   */
  public void finish() {
    finishing = true;
  }

  public boolean satisfied() {
    return finalAnswers > load.registers();
  }

  public long operations() {
    return calls.size();
  }

  public List<Operation> history() {
    return calls.stream().filter(Call::counts)
        .map(call -> load.snapshots() ? call.onAllRegisters(number) : call.operation(number))
        .toList();
  }

  private void next() {
    if (satisfied()) {
      return;
    }
    boolean last = finishing;
    boolean reads = last ? finalAnswers > 0 : random.chance(load.reads());
    int register = last && reads ? finalAnswers - 1 : random.nextInt(load.registers());
    Call call = new Call(
        "r" + register, reads ? null : "c" + number + "-" + ++written, simulator.now());
    calls.add(call);
    boolean[] over = new boolean[1];
    ask(call, () -> {
      if (over[0]) {
        return;
      }
      over[0] = true;
      finalAnswers += last ? 1 : 0;
      goOn();
    });
    simulator.after(TIMEOUT, () -> {
      if (!over[0]) {
        over[0] = true;
        goOn();
      }
    });
  }

  private void goOn() {
    simulator.after(random.exponential(load.thinkNanos()), this::next);
  }

  /** An answer that arrives after the client has given up still counts. */
  @SuppressWarnings("deprecation") // AbdReplica is deprecated only for users
  private void ask(Call call, Runnable then) {
    boolean writes = call.written != null;
    int target = writes && load.writer() >= 0 ? load.writer() : random.nextInt(nodes.size());
    Consumer<Optional<byte[]>> answer =
        found -> simulator.after(random.exponential(NETWORK), () -> {
          call.found = found.map(bytes -> new String(bytes, StandardCharsets.UTF_8)).orElse(null);
          call.returned = simulator.now();
          then.run();
        });
    SimulatedNode node = nodes.get(target);
    simulator.after(random.exponential(NETWORK), () -> node.event(() -> {
      AbdReplica registers = node.process().registers();
      if (writes) {
        registers.write(call.name, call.written.getBytes(StandardCharsets.UTF_8),
            () -> answer.accept(Optional.empty()));
      } else if (load.snapshots() && random.chance(0.8)) {
        snapshot(node, call, () -> answer.accept(Optional.empty()));
      } else {
        registers.read(call.name, answer);
      }
    }));
  }

  /** Reads the register of the call and most others, so that different sets overlap. */
  private void snapshot(SimulatedNode node, Call call, Runnable then) {
    List<String> names = IntStream.range(0, load.registers()).mapToObj(i -> "r" + i)
        .filter(name -> name.equals(call.name) || random.chance(0.8)).toList();
    node.process().snapshot(names, values -> {
      call.snapshot = new TreeMap<>();
      names.forEach(name -> call.snapshot.put(
          name, new String(values.getOrDefault(name, new byte[0]), StandardCharsets.UTF_8)));
      then.run();
    });
  }
}
