package io.synod.benchmarks.jraft;

import com.alipay.sofa.jraft.Iterator;
import com.alipay.sofa.jraft.JRaftUtils;
import com.alipay.sofa.jraft.Node;
import com.alipay.sofa.jraft.Status;
import com.alipay.sofa.jraft.core.StateMachineAdapter;
import com.alipay.sofa.jraft.entity.PeerId;
import com.alipay.sofa.jraft.option.NodeOptions;
import io.synod.api.model.InstanceId;
import io.synod.api.replication.Limits;
import io.synod.api.replication.StateMachine;
import io.synod.server.kv.KeyValuesOnDisk;
import io.synod.tools.bench.disk.JraftWrites;
import io.synod.tools.bench.disk.SmallWrites;
import io.synod.tools.cluster.NodeLogs;
import io.synod.tools.load.Stretch;
import io.synod.tools.report.Row;
import io.synod.tools.scenario.Fork;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/**
 * A process of {@code synod bench disk --peers}: the state machine of Synod's server, replicated by
 * SOFAJRaft. The arguments are its address, all addresses, and the seconds of the load.
 */
public final class DiskNode extends StateMachineAdapter implements StateMachine.Context {
  /** As generous as that of Synod with its state on disk. */
  private static final int ELECTION_MILLIS = 2_000;
  private static final int BATCH = 512;
  private static final Limits LIMITS = new Limits(Limits.DEFAULT.sessionTimeoutMillis(),
      Limits.DEFAULT.resultBytes(), Limits.DEFAULT.keptResultBytes(), Limits.MAX_BYTES);

  private final KeyValuesOnDisk machine = new KeyValuesOnDisk();
  private final CountDownLatch leads = new CountDownLatch(1);
  private long index;

  private DiskNode() {}

  /** The leader ends after the load; the others run until they are killed. */
  public static void main(String[] args) throws IOException, InterruptedException {
    NodeLogs.errorsOnly();
    DiskNode replica = new DiskNode();
    replica.machine.open(Files.createDirectory(Path.of("state")));
    PeerId self = PeerId.parsePeer(args[0]);
    NodeOptions options = JraftSystem.options(
        JRaftUtils.getConfiguration(args[1]), Path.of("").toAbsolutePath(), replica);
    options.setElectionTimeoutMs(ELECTION_MILLIS);
    Node node = JraftSystem.service(self, self.getPort(), options).start();
    replica.leads.await();
    Stretch measured = SmallWrites.begin(command -> JraftSystem.submit(node, command))
        .measure(TimeUnit.SECONDS.toMillis(Long.parseLong(args[2])));
    if (measured.failed() == 0) {
      Fork.send(new Row().put(JraftWrites.RESULT, measured.throughput()));
    } else {
      System.err.println(measured.failed() + " writes have failed, as after a change of leader");
    }
    Runtime.getRuntime().halt(0);
  }

  @Override
  public void onLeaderStart(long term) {
    leads.countDown();
  }

  @Override
  public void onApply(Iterator entries) {
    for (; entries.hasNext(); entries.next()) {
      index = entries.getIndex();
      machine.apply(this, entries.getData().duplicate());
      if (entries.done() != null) {
        entries.done().run(Status.OK());
      }
      if (index % BATCH == 0) {
        machine.endOfBatch(this);
      }
    }
  }

  @Override
  public InstanceId instance() {
    return InstanceId.of(index);
  }

  @Override
  public long timeMillis() {
    return index;
  }

  @Override
  public Limits limits() {
    return LIMITS;
  }
}
