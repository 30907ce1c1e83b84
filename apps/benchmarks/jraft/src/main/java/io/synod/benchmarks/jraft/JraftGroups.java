package io.synod.benchmarks.jraft;

import com.alipay.sofa.jraft.Node;
import com.alipay.sofa.jraft.RaftGroupService;
import com.alipay.sofa.jraft.conf.Configuration;
import com.alipay.sofa.jraft.entity.PeerId;
import com.alipay.sofa.jraft.option.NodeOptions;
import com.alipay.sofa.jraft.rpc.RaftRpcServerFactory;
import com.alipay.sofa.jraft.rpc.RpcServer;
import com.alipay.sofa.jraft.storage.impl.RocksDBLogStorage;
import com.alipay.sofa.jraft.util.StorageOptionsFactory;
import io.synod.api.replication.Outcome;
import io.synod.testkit.cluster.NodeAddresses;
import io.synod.testkit.cluster.Wait;
import io.synod.tools.bench.groups.ManyGroups;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/** SOFAJRaft as its own RheaKV runs many groups: with one RPC server and shared timers. */
public final class JraftGroups implements ManyGroups {
  /** Long, so that the load changes no leader, and heartbeats cost little. */
  private static final int ELECTION_MILLIS = 5_000;
  /** RocksDB reserves as much on disk for each replica; by default 64 MiB. */
  private static final long WRITE_BUFFER_BYTES = 4 << 20;
  /** Each replica has four such queues, by default of 16,384 entries. */
  private static final int QUEUE_ENTRIES = 1_024;

  private final List<PeerId> peers = new ArrayList<>();
  private final List<RpcServer> servers = new ArrayList<>();
  private final List<List<Node>> groups = new ArrayList<>();
  private final List<CountingStateMachine> machines = new ArrayList<>();
  private Path directory;

  @Override
  public String name() {
    return "jraft";
  }

  @Override
  public void start(Path files) {
    directory = files;
    StorageOptionsFactory.registerRocksDBColumnFamilyOptions(RocksDBLogStorage.class,
        StorageOptionsFactory.getDefaultRocksDBColumnFamilyOptions()
            .setWriteBufferSize(WRITE_BUFFER_BYTES));
    for (NodeAddresses own : NodeAddresses.free(SERVERS)) {
      PeerId peer = new PeerId(own.listen().host(), own.listen().port());
      RpcServer server = RaftRpcServerFactory.createRaftRpcServer(peer.getEndpoint());
      server.init(null);
      peers.add(peer);
      servers.add(server);
    }
  }

  @Override
  public void grow(int count) throws IOException, InterruptedException {
    while (groups.size() < count) {
      List<Node> members = new ArrayList<>();
      for (int i = 0; i < SERVERS; i++) {
        members.add(member("g" + groups.size(), i));
      }
      groups.add(members);
    }
    if (!Wait.until(Duration.ofMinutes(2), 100,
        () -> groups.stream().allMatch(members -> leader(members).isPresent()))) {
      throw new IllegalStateException("not all groups have a leader after two minutes");
    }
  }

  private Node member(String group, int server) throws IOException {
    CountingStateMachine machine = new CountingStateMachine(() -> {});
    machines.add(machine);
    NodeOptions options = JraftSystem.options(new Configuration(peers),
        Files.createDirectories(directory.resolve("" + server).resolve(group)), machine);
    options.setElectionTimeoutMs(ELECTION_MILLIS);
    options.setSharedTimerPool(true);
    options.setSharedElectionTimer(true);
    options.setSharedVoteTimer(true);
    options.setSharedStepDownTimer(true);
    options.setSharedSnapshotTimer(true);
    options.getRaftOptions().setDisruptorBufferSize(QUEUE_ENTRIES);
    return new RaftGroupService(group, peers.get(server), options, servers.get(server), true)
        .start(false);
  }

  private static Optional<Node> leader(List<Node> members) {
    return members.stream().filter(member -> member.isLeader(false)).findFirst();
  }

  @Override
  public CompletionStage<Outcome> submit(int group, byte[] command) {
    List<Node> members = groups.get(group);
    return JraftSystem.submit(leader(members).orElse(members.get(0)), command);
  }

  @Override
  public long applied() {
    return machines.stream().mapToLong(CountingStateMachine::count).sum();
  }
}
