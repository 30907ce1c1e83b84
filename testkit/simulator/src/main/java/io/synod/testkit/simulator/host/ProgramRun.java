package io.synod.testkit.simulator.host;

import io.synod.api.model.InstanceId;
import io.synod.api.replication.Outcome;
import io.synod.api.replication.ReadMode;
import io.synod.api.replication.ReadOutcome;
import io.synod.testkit.simulator.machine.CheckedStateMachine;
import io.synod.testkit.simulator.world.EventSimulator;
import io.synod.testkit.simulator.world.SeededRandom;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Connects a program with the groups of a run. */
final class ProgramRun implements HostProgram.Groups {
  private static final int MAX_SECONDS = 120;

  private final HostWorld world;
  private final HostProgram program;
  private final SeededRandom random;

  ProgramRun(HostWorld world, HostProgram program) {
    this.world = world;
    this.program = program;
    this.random = world.simulator.stream("replicas of the program");
  }

  void start() {
    program.start(this);
  }

  /** Runs until the program waits for nothing. */
  void finish() {
    program.finish();
    for (int i = 0; i < MAX_SECONDS && !world.hasEnded() && program.waiting().isPresent(); i++) {
      world.runFor(EventSimulator.SECOND);
    }
    program.waiting().filter(what -> !world.hasEnded()).ifPresent(
        what -> violated("Liveness", "all faults ended " + MAX_SECONDS + " s ago", what));
  }

  @Override
  public EventSimulator simulator() {
    return world.simulator;
  }

  @Override
  public List<String> names() {
    return groups().map(group -> group.id().name()).toList();
  }

  @Override
  public void submit(String name, byte[] command, Consumer<Outcome> then) {
    named(name).ifPresent(group -> group.workload().orElseThrow().submitter(anyCopy(group))
        .submit(command, outcome -> world.simulator.after(0, () -> then.accept(outcome))));
  }

  @Override
  public void read(String name, ReadMode mode, byte[] query, Consumer<ReadOutcome> then) {
    named(name).map(group -> new GroupEndpoint(world, group, anyCopy(group))).ifPresent(node ->
        node.event(() -> node.machine().read(mode, InstanceId.NONE,
            CheckedStateMachine.query(query),
            outcome -> world.simulator.after(0, () -> then.accept(unwrapped(outcome))))));
  }

  @Override
  public void violated(String property, String one, String other) {
    world.findings.violated(property, one, other);
  }

  private static ReadOutcome unwrapped(ReadOutcome outcome) {
    return outcome instanceof ReadOutcome.Answer answer
        ? new ReadOutcome.Answer(answer.index(), CheckedStateMachine.answer(answer.result()))
        : outcome;
  }

  private int anyCopy(SimulatedGroup group) {
    return random.nextInt(group.entry().orElseThrow().shape().roles().size());
  }

  private Optional<SimulatedGroup> named(String name) {
    return groups().filter(group -> group.id().name().equals(name)).findFirst();
  }

  private Stream<SimulatedGroup> groups() {
    return world.groups.values().stream()
        .filter(group -> group.workload().isPresent() && group.entry().isPresent());
  }
}
