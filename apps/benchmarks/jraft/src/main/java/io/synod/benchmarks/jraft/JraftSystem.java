package io.synod.benchmarks.jraft;

import com.alipay.sofa.jraft.Node;
import com.alipay.sofa.jraft.RaftGroupService;
import com.alipay.sofa.jraft.conf.Configuration;
import com.alipay.sofa.jraft.core.StateMachineAdapter;
import com.alipay.sofa.jraft.entity.PeerId;
import com.alipay.sofa.jraft.entity.Task;
import com.alipay.sofa.jraft.option.NodeOptions;
import com.alipay.sofa.jraft.rpc.RaftRpcServerFactory;
import com.alipay.sofa.jraft.util.Endpoint;
import io.synod.api.model.InstanceId;
import io.synod.api.replication.Outcome;
import io.synod.testkit.cluster.Wait;
import io.synod.tools.bench.peers.ComparedSystem;
import io.synod.tools.bench.peers.Setup;
import io.synod.tools.cluster.Wiring;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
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

  static JraftSystem start(Setup setup, Wiring wiring)
      throws IOException, InterruptedException, GeneralSecurityException {
    List<PeerId> peers = new ArrayList<>();
    wiring.addresses().forEach(own -> peers.add(new PeerId("127.0.0.1", own.member().port())));
    if (wiring.keys(0).isPresent()) {
      BoltTls.enable(wiring.keys(0).get());
    }
    JraftSystem system = new JraftSystem();
    for (int i = 0; i < peers.size(); i++) {
      system.start(peers.get(i), wiring.addresses().get(i).listen().port(),
          new Configuration(peers), Files.createDirectories(setup.directory().resolve("" + i)),
          setup);
    }
    system.awaitLeader();
    setup.delays().leads(system.members.indexOf(system.leader));
    return system;
  }

  private void start(
      PeerId self, int port, Configuration founders, Path directory, Setup setup) {
    CountingStateMachine machine = new CountingStateMachine(setup.delays().at(machines.size()));
    NodeOptions options = options(founders, directory, machine);
    options.getRaftOptions().setSync(setup.durable());
    RaftGroupService service = service(self, port, options);
    machines.add(machine);
    services.add(service);
    members.add(service.start());
  }

  /** For a node without snapshots. */
  static NodeOptions options(Configuration founders, Path directory, StateMachineAdapter machine) {
    NodeOptions options = new NodeOptions();
    options.setElectionTimeoutMs(ELECTION_MILLIS);
    options.setInitialConf(founders);
    options.setFsm(machine);
    options.setLogUri(directory.resolve("log").toString());
    options.setRaftMetaUri(directory.resolve("meta").toString());
    return options;
  }

  static RaftGroupService service(PeerId self, int port, NodeOptions options) {
    return new RaftGroupService("bench", self, options,
        RaftRpcServerFactory.createRaftRpcServer(new Endpoint("127.0.0.1", port)));
  }

  private void awaitLeader() throws InterruptedException {
    leader = Wait.until(Duration.ofMinutes(1), 10,
        () -> members.stream().filter(Node::isLeader).findFirst(), Optional::isPresent)
        .orElseThrow(() -> new IllegalStateException("no leader after a minute"));
  }

  @Override
  public CompletionStage<Outcome> submit(byte[] command) {
    return submit(leader, command);
  }

  static CompletionStage<Outcome> submit(Node leader, byte[] command) {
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
