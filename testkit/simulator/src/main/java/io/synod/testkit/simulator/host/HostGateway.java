package io.synod.testkit.simulator.host;

import io.synod.api.host.GroupId;
import io.synod.api.model.NodeId;
import io.synod.api.node.Traffic;
import io.synod.api.transport.PeerAddress;
import io.synod.host.HostContext;
import io.synod.host.HostCore;
import io.synod.host.Request;
import io.synod.serving.host.GroupFinder;
import io.synod.serving.host.HostClients;
import io.synod.serving.host.KnownGroups;
import io.synod.serving.host.ServingReplica;
import io.synod.testkit.simulator.node.ClientPort;
import io.synod.testkit.simulator.node.GatewayLoop;
import io.synod.testkit.simulator.world.EventSimulator;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BiConsumer;

/** Connects the {@link HostClients} of real hosts to one start of a simulated host. */
final class HostGateway {
  private static final long HEAP = 1L << 30;

  private final RunningHost host;
  private final KnownGroups known = new KnownGroups();
  private final GroupFinder finder;
  private final HostClients clients;
  private final ClientPort port;

  HostGateway(HostWorld world, RunningHost host) {
    this.host = host;
    this.finder = new GroupFinder(host.name(), known, this::replica,
        () -> ask((core, request) -> core.administration().catchUp(request)), true,
        millis -> task -> world.simulator.after(millis * EventSimulator.MILLI, task));
    long bytes = GatewayLoop.drawBytes(world.simulator.stream("clients of " + host.name()));
    this.clients = new HostClients(host.name(), finder, HostClients.Limits.of(bytes, HEAP),
        host.clock()::nanos, line -> world.log(() -> host.name() + ": " + line), new Traffic());
    this.port = new ClientPort(clients);
  }

  private CompletionStage<Optional<ServingReplica>> replica(String group) {
    return this.<Optional<HostContext.Running>>ask((core, request) -> core.replica(group, request))
        .thenCompose(found -> found.map(this::serving)
            .orElseGet(() -> CompletableFuture.completedStage(Optional.empty())));
  }

  /** By way of its loop, because a mutant may have wrapped it. */
  private CompletionStage<Optional<ServingReplica>> serving(HostContext.Running running) {
    CompletableFuture<Optional<ServingReplica>> started = new CompletableFuture<>();
    running.post(hosted -> started.complete(host.replicas().stream()
        .filter(replica -> replica.hosts(hosted)).findFirst().map(RunningReplica::serving)));
    return started;
  }

  private <T> CompletionStage<T> ask(BiConsumer<HostCore, Request<T>> body) {
    CompletableFuture<T> answer = new CompletableFuture<>();
    host.ask(core -> body.accept(core, new Request<>() {
      @Override
      public void done(T result) {
        answer.complete(result);
      }

      @Override
      public void failed(RuntimeException why) {
        answer.completeExceptionally(why);
      }
    }));
    return answer;
  }

  void ended(ServingReplica replica) {
    clients.ended(replica);
  }

  /** The host to which this one sends the clients of that group. */
  Optional<NodeId> recommended(GroupId group) {
    return finder.place(group.name()).hosts().stream().findFirst()
        .map(address -> NodeId.of(PeerAddress.parse(address).host()));
  }

  KnownGroups known() {
    return known;
  }

  ClientPort port() {
    return port;
  }
}
