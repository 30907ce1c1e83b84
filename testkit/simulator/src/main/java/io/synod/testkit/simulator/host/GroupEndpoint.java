package io.synod.testkit.simulator.host;

import io.synod.api.model.NodeId;
import io.synod.api.replication.ReplicatedStateMachine;
import io.synod.host.HostContext;
import io.synod.host.Request;
import io.synod.testkit.simulator.node.Endpoint;
import java.util.Optional;

/** Leads the requests of clients to the host that has a certain position in a group now. */
final class GroupEndpoint implements Endpoint {
  private final HostWorld world;
  private final SimulatedGroup group;
  private final int index;
  private Optional<RunningReplica> last = Optional.empty();
  private int starts;

  GroupEndpoint(HostWorld world, SimulatedGroup group, int index) {
    this.world = world;
    this.group = group;
    this.index = index;
  }

  @Override
  public int index() {
    return index;
  }

  @Override
  public NodeId id() {
    return NodeId.of(group.id().generation() + "-endpoint-" + index);
  }

  @Override
  public int starts() {
    return last.flatMap(RunningReplica::process).isPresent() ? starts : -1;
  }

  /** From the end of the list, so that the copies that leave get requests, too. */
  @Override
  public void event(Runnable event) {
    Optional.of(group.serving()).filter(copies -> !copies.isEmpty())
        .map(copies -> copies.get(Math.floorMod(-1 - index, copies.size())))
        .ifPresent(copy -> world.host(copy.host()).running().ifPresent(host -> host.handles()
            .of(copy).filter(kept -> keepsHandle()).ifPresentOrElse(
                kept -> kept.call(replica -> run(replica, event)), () -> ask(host, event))));
  }

  /** Some applications keep the node of a replica, and others ask the host for each request. */
  private boolean keepsHandle() {
    return index % 2 == 0;
  }

  private void ask(RunningHost host, Runnable event) {
    host.ask(core -> core.replica(group.id().name(), new Request<>() {
      @Override
      public void done(Optional<HostContext.Running> found) {
        found.ifPresent(loop -> loop.post(any -> host.replicas().stream()
            .filter(replica -> replica.hosts(any) && replica.group() == group).findFirst()
            .ifPresent(replica -> run(replica, event))));
      }

      @Override
      public void failed(RuntimeException why) {
        // The client gets no answer, and tries another host.
      }
    }));
  }

  private void run(RunningReplica replica, Runnable event) {
    starts += last.equals(Optional.of(replica)) ? 0 : 1;
    last = Optional.of(replica);
    event.run();
  }

  @Override
  public ReplicatedStateMachine machine() {
    return last.flatMap(RunningReplica::process).orElseThrow().machine();
  }
}
