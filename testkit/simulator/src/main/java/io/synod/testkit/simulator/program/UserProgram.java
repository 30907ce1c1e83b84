package io.synod.testkit.simulator.program;

import io.synod.api.replication.StateMachine;
import io.synod.testkit.oracle.NodeRun;
import io.synod.testkit.simulator.SimulatedProgram;
import io.synod.testkit.simulator.machine.Application;
import io.synod.testkit.simulator.run.ProgramRun;
import io.synod.testkit.simulator.world.EventSimulator;
import io.synod.typed.Inspection;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/** One run of the application of a user, with its upgrade, transactions and invariants. */
public final class UserProgram implements SimulatedProgram {
  private static final long INTERVAL = 100 * EventSimulator.MILLI;

  private final UserScenario test;
  private final long faultNanos;
  private final Coverage coverage;
  /** Decorates each model. */
  private final UnaryOperator<StateMachine> models;
  private final Optional<Inspection<?>> typed;
  private final Optional<Frontier> frontier;
  private final RollingUpgrade upgrade = new RollingUpgrade();
  private Optional<UserTransactions> transactions = Optional.empty();
  private Optional<String> waiting = Optional.of("the application has not started");
  /** Null before {@link #start}. */
  private Network network;

  /** Refuses what this kind of state machine cannot do with an IllegalArgumentException. */
  public UserProgram(
      UserScenario test, double seconds, Coverage coverage, UnaryOperator<StateMachine> models) {
    this.models = models;
    this.test = test;
    this.faultNanos = (long) (seconds * EventSimulator.SECOND);
    this.coverage = coverage;
    this.typed = test.latest();
    this.frontier = typed.map(initial -> new Frontier(test.groups(), initial));
    if (typed.isEmpty() && (test.transactions().isPresent() || !test.invariants().isEmpty())) {
      throw new IllegalArgumentException("transactions and invariants need the types of the"
          + " application: simulate a TypedStateMachine, without a decorator");
    }
  }

  @Override
  public Application application() {
    return with(() -> TypedReplica.around(test.first().machine().get(), this::cover));
  }

  @Override
  public Application release(String group, NodeRun run) {
    Supplier<? extends StateMachine> machines =
        upgrade.starts(run) ? test.next().orElseThrow() : test.first().machine();
    return with(() -> upgrade.watch(
        TypedReplica.around(machines.get(), step -> applies(group, step)), group, run));
  }

  private Application with(Supplier<StateMachine> machines) {
    Application given = test.first();
    return new Application(machines,
        () -> models.apply(TypedReplica.around(given.model().get(), step -> {})),
        given.commands().andThen(this::sent),
        given.queries() == null ? null : given.queries().andThen(this::sent),
        machine -> given.state().apply(TypedReplica.inside(RollingUpgrade.unwatched(machine))),
        null, true, given.sampling());
  }

  private byte[] sent(byte[] request) {
    typed.ifPresent(known -> coverage.sent(known.versionOf(request)));
    return request;
  }

  private void cover(TypedReplica.Step step) {
    coverage.applied(step.typed().activeVersion());
  }

  private void applies(String group, TypedReplica.Step step) {
    cover(step);
    if (frontier.isPresent() && frontier.get().advance(group, step)) {
      transactions.ifPresent(clients -> clients.serves(group, step.timeMillis()));
    }
  }

  @Override
  public void start(ProgramRun run) {
    network = new Network(run);
    test.next().ifPresent(any -> upgrade.plan(network, faultNanos / 4, faultNanos / 2 + 1));
    transactions = test.transactions()
        .map(any -> new UserTransactions(network, test, typed.orElseThrow(), coverage));
    wakeGroups(new ClientProcess(network, "inspector"));
    look();
  }

  private void look() {
    List<String> unchecked = test.invariants().stream()
        .flatMap(each -> frontier.orElseThrow().check(each, network.findings()).stream()).toList();
    waiting = unfinished().or(() -> unchecked.stream().findFirst());
    if (waiting.isEmpty()) {
      network.close();
    }
    network.after(INTERVAL, this::look);
  }

  /** Typed replicas reject an empty command, and so show where they are, also in an idle group. */
  private void wakeGroups(ClientProcess inspector) {
    network.run().createMissing();
    frontier.ifPresent(known -> network.run().names().stream()
        .filter(group -> network.isCalm() || !known.serving().contains(group))
        .forEach(group -> inspector.submitter(group).submit(new byte[0])));
    network.after(ClientProcess.TIMEOUT, () -> wakeGroups(inspector));
  }

  private Optional<String> unfinished() {
    if (!network.isCalm()) {
      return Optional.of("messages of clients are on their way");
    }
    return test.next()
        .flatMap(any -> upgrade.waiting().or(() -> frontier.flatMap(Frontier::oldVersion)))
        .or(() -> transactions.flatMap(UserTransactions::waiting))
        .or(() -> frontier.flatMap(Frontier::prepared));
  }

  @Override
  public void finish() {
    network.heal();
  }

  @Override
  public Optional<String> waiting() {
    return waiting;
  }
}
