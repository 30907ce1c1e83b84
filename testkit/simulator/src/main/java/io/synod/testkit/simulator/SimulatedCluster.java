package io.synod.testkit.simulator;

import com.google.inject.Injector;
import com.google.inject.Module;
import io.synod.api.plugin.Plugin;
import io.synod.api.replication.DiskStateMachine;
import io.synod.api.replication.StateMachine;
import io.synod.node.variant.VariantResolver;
import io.synod.node.variant.VariantText;
import io.synod.runtime.injection.ApplicationBindings;
import io.synod.security.SafeLog;
import io.synod.testkit.diagram.Diagram;
import io.synod.testkit.diagram.DiagramRange;
import io.synod.testkit.oracle.Aspect;
import io.synod.testkit.oracle.Violation;
import io.synod.testkit.simulator.host.HostAlteration;
import io.synod.testkit.simulator.host.HostOptions;
import io.synod.testkit.simulator.machine.Application;
import io.synod.testkit.simulator.machine.SnapshotBytes;
import io.synod.testkit.simulator.program.Coverage;
import io.synod.testkit.simulator.program.UserProgram;
import io.synod.testkit.simulator.program.UserScenario;
import io.synod.testkit.simulator.replay.JvmCheck;
import io.synod.testkit.simulator.replay.RecordedLogs;
import io.synod.testkit.simulator.run.ProgramRun;
import io.synod.testkit.simulator.world.EventSimulator;
import io.synod.typed.Query;
import io.synod.typed.commit.Part;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.random.RandomGenerator;

/**
 * Runs your state machine on complete simulated clusters, with faults drawn from a seed, and checks
 * that every replica behaves correctly; {@code docs/testing.md} lists the checks.
 *
 * <pre>{@code
 * @Test void survives() {
 *   SimulatedCluster.of(Bank::new)
 *       .commands(random -> Bank.transfer(random.nextInt(9), random.nextInt(9), 5))
 *       .queries(random -> Bank.balance(random.nextInt(9)))
 *       .variant("multi-paxos").seeds(1, 50).check();
 * }
 * }</pre>
 *
 * <p>Commands and queries must depend only on the generator that your functions receive, so that a
 * seed can be replayed. Use the builder in one thread; {@link #check} blocks until all runs are
 * done.
 *
 * @param <M> your state machine
 */
public final class SimulatedCluster<M extends StateMachine> {
  private static final SafeLog LOG = SafeLog.of("io.synod.simulator");
  private static final String SEED = "seed";
  /** Hosts have many replicas, so their states are compared less often. */
  private static final int SAMPLING_AT_HOSTS = 4;

  private final Supplier<M> machine;
  private Optional<Supplier<? extends StateMachine>> next = Optional.empty();
  private Optional<Supplier<? extends StateMachine>> model = Optional.empty();
  private Optional<HostOptions> hosts = Optional.empty();
  private Optional<Function<RandomGenerator, Map<String, ? extends Part<?, ?>>>> transactions =
      Optional.empty();
  private final List<UserScenario.Invariant<?>> invariants = new ArrayList<>();
  private Function<RandomGenerator, byte[]> commands;
  private Function<RandomGenerator, byte[]> queries;
  private Function<StateMachine, byte[]> state = SnapshotBytes::of;
  private String variant = "multi-paxos";
  private final Map<String, Object> keys = new LinkedHashMap<>();
  private ApplicationBindings bindings = ApplicationBindings.NONE;
  private Optional<Boolean> otherJvms =
      Optional.ofNullable(System.getProperty("otherJvms")).map(Boolean::valueOf);
  private long first = 1;
  private long last = 50;
  private Function<Simulation, Simulation> options = simulation -> simulation;

  private SimulatedCluster(Supplier<M> machine) {
    this.machine = Objects.requireNonNull(machine, "machine");
  }

  /**
   * A cluster that replicates your state machine; {@code machine} must return a new instance at
   * every call.
   */
  public static <M extends StateMachine> SimulatedCluster<M> of(Supplier<M> machine) {
    return new SimulatedCluster<>(machine);
  }

  /** Draws a command for a client to submit. Required, unless there are transactions. */
  public SimulatedCluster<M> commands(Function<RandomGenerator, byte[]> commands) {
    this.commands = commands;
    return this;
  }

  /** Draws a query for a client to send; without it there are no queries. */
  public SimulatedCluster<M> queries(Function<RandomGenerator, byte[]> queries) {
    this.queries = queries;
    return this;
  }

  /**
   * Runs hosts instead of nodes. Their groups g1, g2 and so on each have your state machine, the
   * {@link #variant} and their own clients. An operator moves replicas, drains hosts and adds one.
   * By default a run then lasts 20 seconds, with 2 clients for each group and pauses of 400 ms.
   *
   * @throws IllegalArgumentException unless there are 3 to 100 hosts and 1 to 1,000 groups
   */
  public SimulatedCluster<M> hosts(int hosts, int groups) {
    this.hosts = Optional.of(hostOptions(hosts, groups, List.of()));
    return this;
  }

  private static HostOptions hostOptions(int hosts, int groups, List<Variant> variants) {
    return new HostOptions(hosts, groups, variants, HostAlteration.SOUND, Optional.empty());
  }

  /**
   * Draws the parts of a transaction, by the names of their {@linkplain #hosts groups}. Some of
   * their clients die halfway, and the simulator runs the finishers. Needs a {@code
   * TypedStateMachine} whose state has {@code Transactions}.
   */
  public SimulatedCluster<M> transactions(
      Function<RandomGenerator, Map<String, ? extends Part<?, ?>>> parts) {
    transactions = Optional.of(parts);
    return this;
  }

  /**
   * Adds a condition on the answers of all groups to a query, by the names of the groups; without
   * hosts the only name is "cluster". It must hold from the initial state on, whenever no
   * transaction is prepared. It is checked up to ten times in a simulated second, and after the
   * last transaction. Needs a {@code TypedStateMachine}.
   */
  public <R> SimulatedCluster<M> invariant(Query<?, R> query, Predicate<Map<String, R>> holds) {
    return add(query, holds);
  }

  /** The same with the value that a part prepares. It is not committed, and locks nothing. */
  public <R> SimulatedCluster<M> invariant(Part<?, R> part, Predicate<Map<String, R>> holds) {
    return add(part, holds);
  }

  private <R> SimulatedCluster<M> add(Object question, Predicate<Map<String, R>> holds) {
    invariants.add(new UserScenario.Invariant<>(
        Objects.requireNonNull(question, "query or part"), Objects.requireNonNull(holds, "holds")));
    return this;
  }

  /**
   * Begins a rolling restart with the next release of your application in the second quarter of
   * each run. Both releases must have the same results and {@linkplain #state states} for the same
   * log, and the version of a typed release must become active. Transactions, invariants and the
   * default model use the next release.
   */
  public SimulatedCluster<M> upgradeTo(Supplier<? extends StateMachine> release) {
    next = Optional.of(release);
    return this;
  }

  /**
   * The expected behaviour: a simpler state machine that executes the log one command after the
   * other and must give the same results and answers. By default this is another instance of yours.
   */
  public SimulatedCluster<M> model(Supplier<? extends StateMachine> model) {
    this.model = Optional.of(model);
    return this;
  }

  /**
   * The state as bytes, which must be equal exactly if the states are equal. By default the content
   * of a snapshot; needed only if a state can be written in different ways.
   */
  @SuppressWarnings("unchecked") // The supplier returns only instances of M.
  public SimulatedCluster<M> state(Function<? super M, byte[]> state) {
    this.state = any -> state.apply((M) any);
    return this;
  }

  /**
   * The variant that nodes run: a name, the path of a variant file, or a mixture, as for {@link
   * Variants#named}; "multi-paxos" by default.
   */
  public SimulatedCluster<M> variant(String variant) {
    this.variant = Objects.requireNonNull(variant, "variant");
    return this;
  }

  /**
   * Changes a configuration key of the variant: {@code set("synod.quorum", "grid")} chooses a
   * plugin on the class path, {@code set("synod.quorum.rows", 2)} a setting of it. Call it first
   * for the plugin.
   *
   * @param value the name of the plugin, or a value of the setting's type, such as Duration
   */
  public SimulatedCluster<M> set(String key, Object value) {
    if (VariantResolver.KEY.equals(key)) {
      return variant(value.toString());
    }
    keys.put(Objects.requireNonNull(key, "key"), Objects.requireNonNull(value, "value"));
    return this;
  }

  /**
   * Adds Guice bindings, which mean the same as for {@code NodeBuilder.bindings}: they replace
   * plugins, and give plugins what they ask for. Each run has one injector for all its nodes. An
   * object that keeps state from run to run can make a seed unrepeatable. The simulator has its own
   * disks and network, and refuses plugins for them.
   */
  public SimulatedCluster<M> bindings(Module module) {
    bindings = bindings.module(module);
    return this;
  }

  /** Uses this object in its slot at all nodes, like {@code NodeBuilder.plugin}. */
  public SimulatedCluster<M> plugin(Plugin plugin) {
    bindings = bindings.plugin(plugin);
    return this;
  }

  /** Gives plugins the singletons of this injector, like {@code NodeBuilder.parentInjector}. */
  public SimulatedCluster<M> parentInjector(Injector parent) {
    bindings = bindings.parent(parent);
    return this;
  }

  /** The seeds to run, including both ends; by default 1 to 50, or the one of {@code -Dseed}. */
  public SimulatedCluster<M> seeds(long first, long last) {
    if (first > last) {
      throw new IllegalArgumentException("there are no seeds from " + first + " to " + last);
    }
    this.first = first;
    this.last = last;
    return this;
  }

  /** How many nodes, 1 to 9; by default 3 or 5, drawn from the seed. */
  public SimulatedCluster<M> nodes(int nodes) {
    return option(simulation -> simulation.nodes(nodes));
  }

  /** How long faults last, in simulated seconds; 10 by default. */
  public SimulatedCluster<M> seconds(double seconds) {
    return option(simulation -> simulation.seconds(seconds));
  }

  /** The faults that seeds may enable, as for {@link Simulation#faults}; all by default. */
  public SimulatedCluster<M> faults(Set<FaultKind> faults) {
    return option(simulation -> simulation.faults(faults));
  }

  /** The number of clients, and their average pause between requests; by default 3 and 20 ms. */
  public SimulatedCluster<M> load(int clients, double thinkMillis) {
    return option(simulation -> simulation.load(clients, thinkMillis));
  }

  /** Whether cost is checked besides safety and progress; see {@link Simulation#checkCost}. */
  public SimulatedCluster<M> checkCost(boolean cost) {
    return option(simulation -> simulation.checkCost(cost));
  }

  /**
   * Whether {@link #check} also replays logs in other JVMs, where {@code Set.of} has another order,
   * and where identity hashes, locale, time zone and charset differ. They call a copy of your
   * supplier and initialize the classes that it needs, but do not run your test.
   *
   * <p>By default it does, and logs a warning if they cannot make the same state machine. With
   * true that is a failure. {@code -DotherJvms} gives the value for tests without this call.
   */
  public SimulatedCluster<M> checkOtherJvms(boolean check) {
    otherJvms = Optional.of(check);
    return this;
  }

  private SimulatedCluster<M> option(Function<Simulation, Simulation> one) {
    // This call only checks the value, so that a wrong one is refused immediately.
    Objects.requireNonNull(one.apply(Simulation.of(new Variants().multiPaxos())));
    options = options.andThen(one);
    return this;
  }

  /** Runs one seed and returns its report. Only {@link #check} uses other JVMs. */
  public SimulationReport run(long seed) {
    return simulation(seed, new Coverage(), UnaryOperator.identity()).run();
  }

  private Simulation simulation(long seed, Coverage coverage, UnaryOperator<StateMachine> models) {
    UserScenario test = new UserScenario(application(), next,
        hosts.map(HostOptions::groupNames).orElse(List.of(ProgramRun.ONLY_LOG)), transactions,
        List.copyOf(invariants));
    Variant configured = SimulatedPlugins.compose(variant, keys, bindings);
    if (VariantTraits.of(configured).sharesMemory()) {
      throw new IllegalArgumentException(
          "abd keeps registers and replicates no state machine; choose one of " + Variants.names());
    }
    Simulation simulation = options.apply(hosts
        .map(size -> hostOptions(size.hosts(), size.groups(), List.of(configured)))
        .map(HostSimulations::of).orElseGet(() -> Simulation.ofInjected(configured))).seed(seed);
    Supplier<SimulatedProgram> programs =
        () -> new UserProgram(test, simulation.scenario().seconds(), coverage, models);
    return test.needsProgram() ? SimulatedProgram.in(simulation, programs)
        : simulation.application(programs.get().application());
  }

  private Application application() {
    if (commands == null && transactions.isEmpty()) {
      throw new IllegalStateException("the commands of clients are missing: call"
          + " .commands(random -> ...)");
    } else if (transactions.isPresent() && hosts.isEmpty()) {
      throw new IllegalStateException("transactions need groups: call .hosts(3, 2)");
    }
    Supplier<? extends StateMachine> latest = next.orElse(machine);
    if (machine.get() instanceof DiskStateMachine || latest.get() instanceof DiskStateMachine) {
      throw new IllegalArgumentException("the simulator has no directory for a DiskStateMachine:"
          + " test it with DiskStateMachineContract and 'synod torture --machine'. For typed"
          + " tables, simulate a TypedStateMachine with the same state");
    }
    return new Application(machine, model.orElse(latest),
        commands == null ? random -> new byte[0] : commands, queries, state, null, true,
        hosts.isPresent() ? SAMPLING_AT_HOSTS : 1);
  }

  /**
   * Runs the seeds one after the other. Logs a warning for each of the given {@link #faults} that
   * cannot apply, or has not happened.
   *
   * @throws AssertionError at the first seed that violates a property; the message contains the
   *     seed, the two facts that contradict each other, how to run this seed alone, and the path of
   *     a diagram. Also if no transaction has committed in any run, if typed requests need a
   *     version that was never active, or if {@linkplain #checkOtherJvms another JVM} differs
   */
  public void check() {
    Long only = Long.getLong(SEED);
    long to = only == null ? last : only;
    Coverage coverage = new Coverage();
    RecordedLogs logs = new RecordedLogs();
    MissedFaults missed = new MissedFaults(
        options.apply(Simulation.of(new Variants().multiPaxos())).scenario());
    for (long seed = only == null ? first : only; seed <= to; seed++) {
      long current = seed;
      SimulationReport report = simulation(seed, coverage, one -> logs.around(one, current)).run();
      if (report.firstViolation().isPresent()) {
        throw new AssertionError(message(report, report.firstViolation().get())
            + System.lineSeparator() + aspect(report.firstViolation().get().aspect())
            + System.lineSeparator() + draw(report));
      }
      missed.add(report.variant(), report);
    }
    missed.warnings().forEach(LOG::warn);
    coverage.gap().filter(any -> only == null).ifPresent(gap -> {
      throw new AssertionError(gap);
    });
    if (otherJvms.orElse(true)) {
      new JvmCheck(next.orElse(machine), state).run(logs).ifPresent(this::tell);
    }
  }

  private void tell(JvmCheck.Finding finding) {
    if (finding.kind() == JvmCheck.Kind.VIOLATED
        || finding.kind() == JvmCheck.Kind.NOT_CHECKED && otherJvms.isPresent()) {
      throw new AssertionError(finding.message());
    }
    LOG.warn(finding.message());
  }

  private static String aspect(Aspect aspect) {
    return "this concerns " + aspect.label() + (aspect != Aspect.COST ? ""
        : ": if your module is meant to have other traffic or timing, call checkCost(false)");
  }

  /** Repeats the run to draw it, as a page in the directory of the build if there is one. */
  private String draw(SimulationReport report) {
    Path target = Path.of("target");
    try {
      Path page = Files.createTempFile(
          Files.isDirectory(target) ? target : Path.of(System.getProperty("java.io.tmpdir")),
          "synod-" + VariantText.inFileName(report.variant()) + "-seed-" + report.seed() + "-",
          ".html");
      Diagram.of(simulation(report.seed(), new Coverage(), UnaryOperator.identity()),
          DiagramRange.of(report)).write(page);
      return "diagram: " + page.toAbsolutePath();
    } catch (IOException | RuntimeException e) {
      return "there is no diagram: " + e; // the violation matters more
    }
  }

  private static String message(SimulationReport report, Violation violation) {
    return String.format(Locale.ROOT, "%s does not hold under variant %s with seed %d, at %d ms:%n"
            + "  %s%nbut%n  %s%nreplay: run this test with -D%s=%d (%d nodes, faults: %s)",
        violation.property(), report.variant(), report.seed(),
        violation.atNanos() / EventSimulator.MILLI, violation.first(), violation.second(), SEED,
        report.seed(), report.nodes(), report.faults().stream().map(FaultKind::label).toList());
  }
}
