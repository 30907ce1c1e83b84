package io.synod.tools.bench.move;

import io.synod.api.membership.Change;
import io.synod.api.membership.ChangeOutcome;
import io.synod.api.membership.Seat;
import io.synod.api.model.Role;
import io.synod.api.replication.Outcome;
import io.synod.server.cli.CommandFailedException;
import io.synod.tools.bench.BenchPlan;
import io.synod.tools.cluster.LocalCluster;
import io.synod.tools.cluster.NodeStarter;
import io.synod.tools.load.ClosedLoop;
import io.synod.tools.load.CountingMachine;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.stream.IntStream;

/**
 * A cluster of this build. The load is distributed equally over all nodes, whichever leads, so that
 * a command needs as many messages before a move as after it.
 */
public final class ReconfigurableSynod implements ReconfigurableSystem {
  private final LocalCluster cluster;
  private final int voters;
  private int leader;

  private ReconfigurableSynod(LocalCluster cluster, int voters) {
    this.cluster = cluster;
    this.voters = voters;
  }

  public static Provider provider(BenchPlan plan, NodeStarter starter) {
    return new Provider() {
      @Override
      public String name() {
        return plan.system();
      }

      @Override
      public ReconfigurableSystem start(int voters, Path directory) throws InterruptedException {
        LocalCluster cluster = new LocalCluster(BenchPlan.CLUSTER, voters, voters, directory,
            plan.keys(), CountingMachine::new, starter);
        cluster.start();
        IntStream.range(voters, 2 * voters).forEach(cluster::start);
        ReconfigurableSynod system = new ReconfigurableSynod(cluster, voters);
        system.leader = cluster.awaitLeader();
        return system;
      }
    };
  }

  @Override
  public Function<byte[], CompletionStage<Outcome>> sender() throws InterruptedException {
    leader = cluster.awaitLeader();
    return ClosedLoop.inTurn(IntStream.range(0, 2 * voters).mapToObj(cluster::node).toList());
  }

  @Override
  public CompletionStage<Void> voters(int from) {
    List<Seat> seats = IntStream.range(0, 2 * voters)
        .mapToObj(i -> i >= from && i < from + voters
            ? cluster.seat(i) : cluster.seat(i).as(Role.LEARNER))
        .toList();
    return cluster.node(leader).membership().change(new Change.SetMembers(seats), doing -> {})
        .thenAccept(ReconfigurableSynod::check);
  }

  private static void check(ChangeOutcome outcome) {
    if (!(outcome instanceof ChangeOutcome.Active)) {
      throw CommandFailedException.failed("the change did not become active: " + outcome);
    }
  }

  @Override
  public void close() {
    cluster.close();
  }
}
