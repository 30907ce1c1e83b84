package io.synod.runtime.node.io;

import io.synod.api.node.ProcessCounts;
import io.synod.codec.KryoCodec;
import io.synod.runtime.node.monitor.HeapWatch;
import io.synod.runtime.node.monitor.MachineSpace;
import io.synod.runtime.node.snapshot.SnapshotThread;
import java.security.SecureRandom;
import java.util.concurrent.ExecutorService;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;

/**
 * What a single node has for itself, and the replicas of a host share.
 *
 * @param codecs gives one that the calling thread may use
 * @param background makes an executor of that name, which runs one task after the other
 */
public record Commons(Supplier<KryoCodec> codecs, RandomGenerator random,
    Function<String, ExecutorService> background, NodeBudget budget, HeapWatch heap,
    ProcessCounts counts) {

  /** For a single node. */
  public static Commons alone() {
    return new Commons(oneCodec(), new SecureRandom(), SnapshotThread::ownThread,
        NodeBudget.alone(), MachineSpace.heapWatch(), new ProcessCounts());
  }

  static Supplier<KryoCodec> oneCodec() {
    KryoCodec codec = new KryoCodec();
    return () -> codec;
  }
}
