package io.synod.benchmarks.jraft;

import com.alipay.sofa.jraft.Node;
import com.alipay.sofa.jraft.RaftGroupService;
import com.alipay.sofa.jraft.conf.Configuration;
import com.alipay.sofa.jraft.entity.PeerId;
import com.alipay.sofa.jraft.entity.Task;
import com.alipay.sofa.jraft.option.NodeOptions;
import io.synod.api.model.InstanceId;
import io.synod.api.replication.Outcome;
import io.synod.testkit.cluster.FreePorts;
import io.synod.testkit.cluster.Wait;
import io.synod.tools.bench.peers.ComparedSystem;
import io.synod.tools.bench.peers.Setup;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** The nodes of one group; commands are sent to the leader. */
final class JraftSystem implements ComparedSystem {
  private static final Outcome APPLIED = new Outcome.Applied(InstanceId.FIRST, new byte[0]);
  private static final int ELECTION_MILLIS = 1_000;

  private final List<RaftGroupService> services = new ArrayList<>();
  private final List<CountingStateMachine> machines = new ArrayList<>();
  private final List<Node> members = new ArrayList<>();
  private Node leader;

  static JraftSystem start(Setup setup) throws IOException, InterruptedException {
    List<PeerId> peers = new ArrayList<>();
    FreePorts.find(setup.nodes()).forEach(port -> peers.add(new PeerId("127.0.0.1", port)));
    JraftSystem system = new JraftSystem();
    for (PeerId peer : peers) {
      system.start(peer, new Configuration(peers),
          Files.createDirectories(setup.directory().resolve("" + peer.getPort())),
          setup.durable());
    }
    system.awaitLeader();
    return system;
  }

  private void start(PeerId self, Configuration founders, Path directory, boolean durable) {
    CountingStateMachine machine = new CountingStateMachine();
    NodeOptions options = new NodeOptions();
    options.setElectionTimeoutMs(ELECTION_MILLIS);
    options.setInitialConf(founders);
    options.getRaftOptions().setSync(durable);
    options.setFsm(machine);
    options.setLogUri(directory.resolve("log").toString());
    options.setRaftMetaUri(directory.resolve("meta").toString());
    RaftGroupService service = new RaftGroupService("bench", self, options);
    machines.add(machine);
    services.add(service);
    members.add(service.start());
  }

  private void awaitLeader() throws InterruptedException {
    while (leader == null) {
      Wait.pause(10);
      leader = members.stream().filter(Node::isLeader).findFirst().orElse(null);
    }
  }

  @Override
  public CompletionStage<Outcome> submit(byte[] command) {
    CompletableFuture<Outcome> answer = new CompletableFuture<>();
    leader.apply(new Task(ByteBuffer.wrap(command), status -> answer.complete(
        status.isOk() ? APPLIED : new Outcome.Indeterminate(status.toString()))));
    return answer;
  }

  @Override
  public long applied(int node) {
    return machines.get(node).count();
  }

  @Override
  public void close() {
    services.forEach(RaftGroupService::shutdown);
  }
}
