package io.synod.tools.demo;

import io.synod.api.host.GroupSpec;
import io.synod.api.host.HostChange;
import io.synod.api.host.HostInfo;
import io.synod.api.model.NodeId;
import io.synod.server.cli.CommandFailedException;
import io.synod.server.cli.Progress;
import io.synod.testkit.cluster.Wait;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/** Runs many groups on five hosts, kills one, and drains another. For one thread; blocks. */
final class HostsDemo {
  static final int HOSTS = 5;
  /** Both have a copy of the master, and the first probably leads it. */
  private static final int KILLED = 0;
  private static final int DRAINED = 1;
  private static final Duration LIMIT = Duration.ofMinutes(3);

  private final DemoPlan plan;
  private final Consumer<String> say;
  private final Progress progress;
  private final DemoHosts hosts;

  HostsDemo(DemoPlan plan, Consumer<String> say, Progress progress) {
    this.plan = plan;
    this.say = say;
    this.progress = progress;
    this.hosts = new DemoHosts(plan);
  }

  HostsReport run() throws InterruptedException {
    try (hosts) {
      hosts.start();
      if (!Wait.until(LIMIT, RunningClients.TICK_MILLIS,
          () -> hosts.last().hosts().stream().filter(HostInfo::live).count() == HOSTS)) {
        throw CommandFailedException.failed("the hosts have not found each other");
      }
      say.accept(HOSTS + " hosts run over " + plan.clientTransport() + ", "
          + (plan.durable() ? "files in " + plan.directory() : "nothing on disk"));
      await("creating groups", IntStream.range(0, plan.groups()).mapToObj(i -> hosts.last()
          .create(GroupSpec.named(DemoPlan.group(i)).variant(plan.variant().name()))
          .toCompletableFuture()).toList());
      say.accept(plan.groups() + " groups of " + plan.variant().name() + " have "
          + hosts.groups().get(0).hosts().size() + " copies each");
      try (RunningClients clients = new RunningClients(plan, hosts.addresses(), say, progress)) {
        return serve(clients);
      }
    }
  }

  private void await(String what, List<? extends CompletableFuture<?>> changes)
      throws InterruptedException {
    CompletableFuture<Void> all =
        CompletableFuture.allOf(changes.toArray(CompletableFuture<?>[]::new));
    while (!all.isDone()) {
      progress.show(what + ": " + changes.stream().filter(CompletableFuture::isDone).count()
          + " of " + changes.size());
      Wait.pause(RunningClients.TICK_MILLIS);
    }
    try {
      all.join();
    } catch (CompletionException e) {
      throw CommandFailedException.failed(what + ": " + e.getCause().getMessage(), e);
    }
  }

  private HostsReport serve(RunningClients clients) throws InterruptedException {
    long third = TimeUnit.SECONDS.toMillis(plan.seconds()) / 3;
    clients.begin();
    clients.pass("serving", third);
    long lost = hosts.copiesAt(KILLED);
    long killed = System.nanoTime();
    hosts.kill(KILLED);
    say.accept("killed " + DemoHosts.id(KILLED) + ", which had " + lost + " copies");
    Optional<Long> replaced = awaitEmpty(clients, KILLED, killed);
    clients.pass("serving", third);
    long moved = hosts.copiesAt(DRAINED);
    say.accept("draining " + DemoHosts.id(DRAINED) + ", which has " + moved + " copies");
    long asked = System.nanoTime();
    await("draining", List.of(hosts.last()
        .change(new HostChange.Drain(NodeId.of(DemoHosts.id(DRAINED)))).toCompletableFuture()));
    Optional<Long> drained = awaitEmpty(clients, DRAINED, asked);
    clients.pass("serving", third);
    return new HostsReport(clients.end(statistics -> hosts.states()),
        new HostsReport.Emptied(lost, replaced), new HostsReport.Emptied(moved, drained));
  }

  /** The milliseconds until all copies of that host are elsewhere; empty if it takes too long. */
  private Optional<Long> awaitEmpty(RunningClients clients, int host, long since)
      throws InterruptedException {
    String id = DemoHosts.id(host);
    boolean empty = Wait.until(LIMIT, 0, () -> {
      clients.pass(hosts.copiesAt(host) + " copies left at " + id, RunningClients.TICK_MILLIS);
      return hosts.copiesAt(host) == 0;
    });
    say.accept(empty ? "the other hosts have all copies of " + id
        : hosts.copiesAt(host) + " copies have not left " + id + " in " + LIMIT.toSeconds() + " s");
    return Optional.of(TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - since))
        .filter(millis -> empty);
  }
}
