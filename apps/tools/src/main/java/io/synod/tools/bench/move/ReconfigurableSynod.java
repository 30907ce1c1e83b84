package io.synod.tools.bench.move;

import io.synod.api.membership.Change;
import io.synod.api.membership.Seat;
import io.synod.api.model.Role;
import io.synod.api.replication.Outcome;
import io.synod.tools.bench.BenchPlan;
import io.synod.tools.cluster.ServerCluster;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.stream.IntStream;

/**
 * Key-value servers of this build. The load is distributed equally over all replicas, whichever
 * leads, so that a command needs as many messages before a move as after it.
 */
public final class ReconfigurableSynod implements ReconfigurableSystem {
  private static final byte[] KEY = {'k'};

  private final ServerCluster cluster;
  private final int voters;
  private int leader;

  private ReconfigurableSynod(ServerCluster cluster, int voters) throws InterruptedException {
    this.cluster = cluster;
    this.voters = voters;
    this.leader = cluster.awaitLeader();
  }

  public static Provider provider(BenchPlan plan) {
    return new Provider() {
      @Override
      public String name() {
        return plan.system();
      }

      @Override
      public ReconfigurableSystem start(int voters, Path directory)
          throws IOException, InterruptedException {
        return new ReconfigurableSynod(
            ServerCluster.start(voters, voters, directory, plan.keys(), HEAP_BYTES), voters);
      }
    };
  }

  @Override
  public Function<byte[], CompletionStage<Outcome>> sender() throws InterruptedException {
    leader = cluster.awaitLeader();
    var setters = IntStream.range(0, cluster.size())
        .filter(node -> cluster.seat(node).role().learns()).mapToObj(cluster::setter).toList();
    AtomicInteger turn = new AtomicInteger();
    return value ->
        setters.get(Math.floorMod(turn.getAndIncrement(), setters.size())).apply(KEY, value);
  }

  @Override
  public CompletionStage<Void> voters(int from) {
    List<Seat> seats = IntStream.range(0, cluster.size())
        .mapToObj(i -> i >= from && i < from + voters
            ? cluster.seat(i) : cluster.seat(i).as(Role.LEARNER))
        .toList();
    return cluster.change(leader, new Change.SetMembers(seats)).thenAccept(active -> {});
  }

  @Override
  public void close() {
    cluster.close();
  }
}
