package io.synod.testkit.cluster;

import io.synod.api.host.GroupInfo;
import io.synod.api.host.GroupSpec;
import io.synod.api.host.GroupStatus;
import io.synod.api.host.Host;
import io.synod.api.host.HostChange;
import io.synod.api.host.HostInfo;
import io.synod.api.host.Overview;
import io.synod.api.model.NodeId;
import io.synod.api.node.Node;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Hosts in this process, and their groups. The founders have the master. The methods block, and
 * throw {@link IllegalStateException} if a request fails or they wait in vain.
 *
 * <p>A host that is closed first drops its connections, and hands nothing over. So for the others
 * there is no difference between {@link #stop} and {@link #kill}.
 */
public final class HostCluster extends InProcessCluster<Host> {
  /** Of each wait. Thousands of groups need that long. */
  public static final Duration LIMIT = Duration.ofMinutes(3);
  private static final long POLL_MILLIS = 10;
  /** An overview costs the hosts some work. */
  private static final long OVERVIEW_MILLIS = 250;

  private final Starter<Host, ?> starter;
  private volatile int contact;

  /** Does not start any host yet. The starter gets the name, addresses and directory as keys. */
  public HostCluster(Path directory, int size, int founders, Starter<Host, ?> starter) {
    super(directory, NodeAddresses.free(size), founders, Host::close, Host::close);
    this.starter = starter;
  }

  public static NodeId name(int index) {
    return NodeId.of(id(index));
  }

  /** Starts all hosts, and waits until each knows all others. */
  public void start() throws Exception {
    for (int i = 0; i < size(); i++) {
      start(i);
    }
    await("the hosts know each other", () -> hosts()
        .allMatch(host -> host.hosts().stream().filter(HostInfo::live).count() == size()));
  }

  /** Starts one host with the same name, address and files as before. */
  public void start(int index) throws Exception {
    start(index, Map.of(), starter);
  }

  private Stream<Host> hosts() {
    return running().stream().map(this::node);
  }

  /** A running host, or null. */
  public Host host(NodeId name) {
    return node(index(name.name()));
  }

  /** Chooses the host that the methods of this class ask. */
  public void contact(int index) {
    contact = index;
  }

  /** The chosen host if it runs, and otherwise the first one that does. */
  public Host contact() {
    Host chosen = node(contact);
    return chosen != null ? chosen : node(running().get(0));
  }

  /** Creates these groups at the same time, and waits until all running hosts know them. */
  public void create(List<GroupSpec> groups) throws InterruptedException {
    all(groups.stream().map(contact()::create).toList());
    await("all hosts know the groups", () -> hosts().allMatch(
        host -> groups.stream().allMatch(group -> host.group(group.name()).isPresent())));
  }

  /** Those of these groups that have a copy at that host, also one that is leaving. */
  public List<String> at(NodeId host, List<String> groups) {
    return groups.stream().filter(name -> contact().group(name)
        .filter(group -> group.hosts().contains(host) || group.leaving().contains(host))
        .isPresent()).toList();
  }

  /** For each group its replica at the chosen host. */
  public List<Node> replicas(List<String> groups, Function<GroupInfo, NodeId> where)
      throws InterruptedException {
    return all(groups.stream()
        .map(name -> host(where.apply(contact().group(name).orElseThrow())).replica(name)).toList())
        .stream().map(Optional::orElseThrow).toList();
  }

  /** Returns when the master has stored the request. The copies leave afterwards. */
  public void drain(NodeId host) throws InterruptedException {
    get(contact().change(new HostChange.Drain(host)));
  }

  /** Waits until all groups rest, without a problem or a move. */
  public void awaitRest() throws InterruptedException {
    List<GroupStatus> awake = Wait.until(LIMIT, OVERVIEW_MILLIS, () -> overview().groups().stream()
        .filter(group -> !group.resting() || !group.problems().isEmpty() || group.info().moving())
        .toList(), List::isEmpty);
    if (!awake.isEmpty()) {
      throw new IllegalStateException(
          awake.size() + " groups do not quiesce, such as " + awake.get(0));
    }
  }

  /** Waits until a host leads the master, and returns it. */
  public NodeId awaitMaster() throws InterruptedException {
    return Wait.until(LIMIT, OVERVIEW_MILLIS,
            () -> overview().master().flatMap(GroupStatus::leader), Optional::isPresent)
        .orElseThrow(() -> late("the placement service has a leader"));
  }

  public Overview overview() throws InterruptedException {
    return get(contact().overview());
  }

  /** Waits for the condition, which {@code what} describes. */
  public static void await(String what, Wait.Probe<Boolean, RuntimeException> condition)
      throws InterruptedException {
    if (!Wait.until(LIMIT, POLL_MILLIS, condition)) {
      throw late(what);
    }
  }

  /** Waits for the answers to these requests. */
  public static <T> List<T> all(List<CompletionStage<T>> requests) throws InterruptedException {
    List<T> answers = new ArrayList<>();
    for (CompletionStage<T> request : requests) {
      answers.add(get(request));
    }
    return answers;
  }

  private static <T> T get(CompletionStage<T> request) throws InterruptedException {
    try {
      return request.toCompletableFuture().get(LIMIT.toSeconds(), TimeUnit.SECONDS);
    } catch (ExecutionException e) {
      throw new IllegalStateException(e.getCause().getMessage(), e.getCause());
    } catch (TimeoutException e) {
      throw late("a host answers");
    }
  }

  private static IllegalStateException late(String what) {
    return new IllegalStateException("waited " + LIMIT.toSeconds() + " s in vain until " + what);
  }
}
