package io.synod.testkit.simulator.node;

import io.synod.api.node.Traffic;
import io.synod.api.plugin.NodeContext;
import io.synod.api.plugin.Settings;
import io.synod.api.replication.ReplicatedStateMachine;
import io.synod.api.storage.StorageException;
import io.synod.replication.limits.ReplicationSettings;
import io.synod.serving.LoopQueue;
import io.synod.serving.LoopTask;
import io.synod.serving.gateway.ClientGateway;
import io.synod.serving.gateway.ClientGuide;
import io.synod.serving.gateway.CommandSampler;
import io.synod.serving.space.CommandCheck;
import io.synod.testkit.simulator.world.SeededRandom;
import java.io.UncheckedIOException;
import java.util.function.Consumer;

/** Puts the {@link ClientGateway} of real nodes on a simulated loop, with limits from the seed. */
public final class GatewayLoop implements LoopQueue {
  private static final long AMPLE_BYTES = 32L << 20;

  private final Consumer<Runnable> turns;
  private long queuedBytes;

  private GatewayLoop(Consumer<Runnable> turns) {
    this.turns = turns;
  }

  /** {@code machine} is that of the replica, as a mutant may have changed it. */
  public static ClientGateway gateway(SimulatedReplica replica, ReplicatedStateMachine machine,
      Consumer<Runnable> turns, SeededRandom random) {
    NodeContext context = replica.layers().context();
    Settings settings = context.settings();
    int waiting = random.nextInt(4) == 0
        ? 2 + random.nextInt(8) : settings.get(ReplicationSettings.MAX_WAITING);
    ClientGateway.Limits limits = new ClientGateway.Limits(drawBytes(random),
        settings.get(ReplicationSettings.MAX_COMMAND), waiting, replica.capacity(),
        new CommandCheck(replica.core().replication().calls(), replica.layers().machine()),
        node -> false);
    ClientGuide guide = new ClientGuide(context.self(), replica.layers().configurations(),
        replica.core().report()::status, replica.core().replication()::isWorkingOff,
        random.nextBoolean(), context.clock()::nanos);
    return new ClientGateway(context.self(), "simulated", new GatewayLoop(turns), machine, limits,
        guide, context.clock()::nanos,
        new ClientGateway.Reports(context.log(), new Traffic(), CommandSampler.OFF));
  }

  /** The heap for waiting requests, and again for answers: sometimes only enough for a few. */
  public static long drawBytes(SeededRandom random) {
    return random.nextInt(3) == 0 ? 512L << random.nextInt(4) : AMPLE_BYTES;
  }

  @Override
  public boolean offer(LoopTask task, long limitBytes) {
    boolean fits = LoopQueue.fits(queuedBytes, task.weight(), limitBytes);
    if (fits) {
      post(task);
    }
    return fits;
  }

  @Override
  public void post(LoopTask task) {
    queuedBytes += task.weight();
    turns.accept(() -> {
      queuedBytes -= task.weight();
      try {
        task.run();
      } catch (StorageException e) {
        throw new UncheckedIOException(e);
      }
    });
  }
}
