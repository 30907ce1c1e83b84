package io.synod.junit;

import io.synod.api.host.GroupId;
import io.synod.api.host.GroupSpec;
import io.synod.api.host.GroupStatus;
import io.synod.api.host.Host;
import io.synod.api.host.Overview;
import io.synod.api.log.Position;
import io.synod.api.model.NodeId;
import io.synod.api.replication.StateMachine;
import io.synod.api.transport.PeerAddress;
import io.synod.client.SynodClient;
import io.synod.runtime.HostBuilder;
import io.synod.runtime.Synod;
import io.synod.testkit.cluster.HostCluster;
import io.synod.testkit.cluster.RealCluster;
import io.synod.testkit.cluster.Wait;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * A JUnit extension that starts hosts in this process, with sockets on loopback and files in a
 * temporary directory. Register it like a {@link SynodCluster}. The first test starts when all
 * replicas of the {@link #groups} are ready.
 *
 * <p>The methods are for the thread of the test; the hosts and the client are for any thread.
 */
public final class SynodHosts
    implements BeforeAllCallback, BeforeEachCallback, AfterEachCallback, AfterAllCallback {
  private static final Duration TIMEOUT = Duration.ofSeconds(60);
  private static final long TICK_MILLIS = 50;
  private static final int MAX_FOUNDERS = 3;

  private final Map<String, String> keys = new LinkedHashMap<>();
  private final List<GroupSpec> groups = new ArrayList<>();
  private final TestDirectory directory = new TestDirectory();
  private Function<GroupId, ? extends StateMachine> machines;
  private Consumer<HostBuilder> configuration = builder -> {};
  private int size = 3;
  private Optional<HostCluster> cluster = Optional.empty();
  private Optional<SynodClient> client = Optional.empty();

  private SynodHosts(Function<GroupId, ? extends StateMachine> machines) {
    this.machines = Objects.requireNonNull(machines, "machines");
  }

  /**
   * Three hosts without groups.
   *
   * @param machines as for {@link HostBuilder#machines}; they may keep their state on disk
   */
  public static SynodHosts of(Function<GroupId, ? extends StateMachine> machines) {
    return new SynodHosts(machines);
  }

  /**
   * How many hosts there are, named n1, n2 and so on. The first three have the master. Call it
   * before the hosts start.
   */
  public SynodHosts hosts(int count) {
    if (count < 1) {
      throw new IllegalArgumentException("a cluster needs at least one host, not " + count);
    }
    size = count;
    return this;
  }

  /** Adds groups that are created before the first test, with the usual variant and copies. */
  public SynodHosts groups(String... names) {
    Stream.of(names).map(GroupSpec::named).forEach(groups::add);
    return this;
  }

  /** The same for one group with a variant, a number of copies or hosts of its own. */
  public SynodHosts group(GroupSpec group) {
    groups.add(Objects.requireNonNull(group, "group"));
    return this;
  }

  /**
   * Sets a configuration key of all hosts that start later. The cluster itself sets the names,
   * addresses and directories.
   */
  public SynodHosts set(String key, String value) {
    keys.put(key, value);
    return this;
  }

  /** Changes the builder of each host that starts later, for example to add a plugin. */
  public SynodHosts configure(Consumer<HostBuilder> change) {
    configuration = configuration.andThen(change);
    return this;
  }

  /** Installs another release of the application. Each host gets it at its next start. */
  public SynodHosts install(Function<GroupId, ? extends StateMachine> release) {
    machines = Objects.requireNonNull(release, "release");
    return this;
  }

  /** The name of the cluster, which clients need. */
  public String name() {
    return keys.getOrDefault("synod.cluster", "synod");
  }

  /** The addresses of all hosts, running or not, for clients. */
  public List<PeerAddress> addresses() {
    return cluster().addresses();
  }

  /** A client of all hosts, the same at each call. It is closed with the hosts. */
  public SynodClient client() {
    client = client.or(() -> Optional.of(SynodClient.builder(name()).nodes(addresses()).build()));
    return client.orElseThrow();
  }

  /**
   * A running host.
   *
   * @throws IllegalArgumentException if it does not run
   */
  public Host host(String name) {
    if (!running().contains(name)) {
      throw new IllegalArgumentException(name + " does not run; running: " + running());
    }
    return cluster().node(RealCluster.index(name));
  }

  /** The name of the host that leads that group. Blocks until one does; fails after a minute. */
  public String leader(String group) throws InterruptedException {
    return Wait.until(TIMEOUT, TICK_MILLIS, () -> {
      // An idle group elects no leader before it gets a request.
      client().group(group).readLog(Position.START, 1);
      return overview().groups().stream().filter(status -> status.info().id().name().equals(group))
          .flatMap(status -> status.leader().stream()).map(NodeId::name)
          .filter(running()::contains).findFirst();
    }, Optional::isPresent).orElseThrow(() -> new AssertionError("no leader of " + group
        + " after " + TIMEOUT.toSeconds() + " s; running: " + running()));
  }

  /** Stops a host. For the others this is a crash: it hands no leadership over. */
  public void kill(String name) {
    host(name); // refuses a host that does not run
    cluster().kill(RealCluster.index(name));
  }

  /** Starts a stopped host again, with its address and files, and the installed release. */
  public void start(String name) throws Exception {
    List<String> all = IntStream.range(0, cluster().size()).mapToObj(RealCluster::id).toList();
    if (running().contains(name) || !all.contains(name)) {
      throw new IllegalArgumentException(
          name + " cannot start; running: " + running() + " of " + all);
    }
    cluster().start(RealCluster.index(name));
  }

  /**
   * Kills and starts one host after the other, each as soon as all groups are healthy or can do
   * without it. Ends with {@link #awaitHealthy}.
   */
  public void rollingRestart() throws Exception {
    for (String name : running()) {
      await(group -> isHealthy(group) || !group.needs().contains(NodeId.of(name)));
      kill(name);
      start(name);
    }
    awaitHealthy();
  }

  /**
   * Blocks until all replicas of all groups are ready, and none moves.
   *
   * @throws AssertionError after a minute, with the problems of the groups
   */
  public void awaitHealthy() throws InterruptedException {
    await(SynodHosts::isHealthy);
  }

  private static boolean isHealthy(GroupStatus group) {
    return group.health() == GroupStatus.Health.HEALTHY && !group.info().moving();
  }

  private void await(Predicate<GroupStatus> wanted) throws InterruptedException {
    List<String> problems = Wait.until(TIMEOUT, TICK_MILLIS, () -> problems(wanted), List::isEmpty);
    if (!problems.isEmpty()) {
      throw new AssertionError("not healthy after " + TIMEOUT.toSeconds() + " s: " + problems);
    }
  }

  private List<String> problems(Predicate<GroupStatus> wanted) throws InterruptedException {
    Overview overview = overview();
    return overview.master().isEmpty() ? List.of("the placement service is not known")
        : Stream.concat(overview.master().stream(), overview.groups().stream())
            .filter(wanted.negate())
            .map(one -> one.info().id().name() + " is " + one.health() + " " + one.problems())
            .toList();
  }

  private Overview overview() throws InterruptedException {
    if (running().isEmpty()) {
      throw new IllegalStateException("no host runs: start one first");
    }
    return cluster().overview();
  }

  /** Saves all groups with {@link Host#backupAll}. Returns the directory, which is temporary. */
  public Path backup() throws IOException, InterruptedException {
    Host host = cluster().contact();
    Path backup = Files.createTempDirectory(directory.path(), "backup").resolve("groups");
    HostCluster.all(List.of(host.backupAll(backup, line -> {})));
    return backup;
  }

  /**
   * Replaces all hosts by empty ones at other addresses, and gives them the groups of that backup.
   * The {@link #client} is closed, so ask for the new one.
   */
  public void restore(Path backup) throws Exception {
    stop();
    HostCluster.all(List.of(found().contact().restoreAll(backup, line -> {})));
    awaitHealthy();
  }

  private List<String> running() {
    return cluster().running().stream().map(RealCluster::id).toList();
  }

  private HostCluster cluster() {
    return cluster.orElseThrow(() -> new IllegalStateException(
        "the hosts run only during the tests: mark their field with @RegisterExtension"));
  }

  private HostCluster found() throws Exception {
    cluster = Optional.of(new HostCluster(Files.createTempDirectory(directory.path(), "hosts"),
        size, Math.min(size, MAX_FOUNDERS), own -> {
          HostBuilder builder = Synod.host().machines(machines::apply);
          keys.forEach(builder::set);
          own.forEach(builder::set);
          configuration.accept(builder);
          return builder.start();
        }));
    cluster().start();
    return cluster();
  }

  private void stop() {
    client.ifPresent(SynodClient::close);
    client = Optional.empty();
    cluster.ifPresent(HostCluster::close);
    cluster = Optional.empty();
  }

  /** For JUnit. */
  @Override
  public void beforeAll(ExtensionContext context) throws Exception {
    open(context);
  }

  /** For JUnit. */
  @Override
  public void beforeEach(ExtensionContext context) throws Exception {
    open(context);
  }

  /** For JUnit. */
  @Override
  public void afterEach(ExtensionContext context) throws Exception {
    directory.delete(context, this::stop);
  }

  /** For JUnit. */
  @Override
  public void afterAll(ExtensionContext context) throws Exception {
    directory.delete(context, this::stop);
  }

  private void open(ExtensionContext context) throws Exception {
    if (directory.create(context)) {
      found().create(groups);
      awaitHealthy();
    }
  }
}
