package io.synod.benchmarks.ratis;

import io.synod.api.replication.Outcome;
import io.synod.testkit.cluster.NodeAddresses;
import io.synod.testkit.cluster.Wait;
import io.synod.tools.bench.groups.ManyGroups;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.grpc.GrpcConfigKeys;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.GroupManagementRequest;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.protocol.RaftClientRequest;
import org.apache.ratis.protocol.RaftGroup;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.util.SizeInBytes;
import org.apache.ratis.util.TimeDuration;

/** Ratis with many groups in each server. Commands go directly to the server of the leader. */
public final class RatisGroups implements ManyGroups {
  private final List<RaftServer> servers = new ArrayList<>();
  private final List<List<RaftServer.Division>> groups = new ArrayList<>();
  private final Queue<CountingStateMachine> machines = new ConcurrentLinkedQueue<>();
  private final ClientId client = ClientId.randomId();
  private final AtomicLong calls = new AtomicLong();
  private List<RaftPeer> peers;

  @Override
  public String name() {
    return "ratis";
  }

  @Override
  public void start(Path directory) throws IOException {
    List<NodeAddresses> addresses = NodeAddresses.free(SERVERS);
    peers = RatisServer.peers(addresses);
    for (int i = 0; i < SERVERS; i++) {
      RaftProperties properties = settings();
      RaftServerConfigKeys.setStorageDir(properties, List.of(directory.resolve("" + i).toFile()));
      GrpcConfigKeys.Server.setHost(properties, addresses.get(i).listen().host());
      GrpcConfigKeys.Server.setPort(properties, addresses.get(i).listen().port());
      RaftServer server = RaftServer.newBuilder().setServerId(peers.get(i).getId())
          .setProperties(properties).setStateMachineRegistry(group -> {
            CountingStateMachine machine = new CountingStateMachine(() -> {});
            machines.add(machine);
            return machine;
          }).build();
      server.start();
      servers.add(server);
    }
  }

  private static RaftProperties settings() {
    RaftProperties properties = ComparedRatis.settings(true);
    // By default each replica has a buffer of 8 MB, and fills 4 MB of its log with zeros.
    RaftServerConfigKeys.Log.Appender.setBufferByteLimit(properties, SizeInBytes.valueOf("128KB"));
    RaftServerConfigKeys.Log.setWriteBufferSize(properties, SizeInBytes.valueOf("256KB"));
    RaftServerConfigKeys.Log.setPreallocatedSize(properties, SizeInBytes.valueOf("512KB"));
    // Long, so that the load changes no leader, and heartbeats cost little.
    RaftServerConfigKeys.Rpc.setTimeoutMin(properties, TimeDuration.ONE_SECOND.multiply(5));
    RaftServerConfigKeys.Rpc.setTimeoutMax(properties, TimeDuration.ONE_SECOND.multiply(6));
    return properties;
  }

  @Override
  public void grow(int count) throws IOException, InterruptedException {
    while (groups.size() < count) {
      RaftGroup group = RaftGroup.valueOf(RaftGroupId.randomId(), peers);
      List<RaftServer.Division> members = new ArrayList<>();
      for (RaftServer server : servers) {
        server.groupManagement(GroupManagementRequest.newAdd(
            client, server.getId(), calls.incrementAndGet(), group, true));
        members.add(server.getDivision(group.getGroupId()));
      }
      groups.add(members);
    }
    if (!Wait.until(Duration.ofMinutes(2), 100,
        () -> groups.stream().allMatch(members -> leader(members).isPresent()))) {
      throw new IllegalStateException("not all groups have a leader after two minutes");
    }
  }

  private static Optional<RaftServer.Division> leader(List<RaftServer.Division> members) {
    return members.stream().filter(member -> member.getInfo().isLeaderReady()).findFirst();
  }

  @Override
  public CompletionStage<Outcome> submit(int group, byte[] command) {
    RaftServer.Division leader = leader(groups.get(group)).orElse(groups.get(group).get(0));
    RaftClientRequest request = RaftClientRequest.newBuilder().setClientId(client)
        .setServerId(leader.getId()).setGroupId(leader.getMemberId().getGroupId())
        .setCallId(calls.incrementAndGet()).setType(RaftClientRequest.writeRequestType())
        .setMessage(Message.valueOf(ByteString.copyFrom(command))).build();
    try {
      return leader.getRaftServer().submitClientRequestAsync(request).handle(RatisServer::outcome);
    } catch (IOException e) {
      return CompletableFuture.completedFuture(RatisServer.outcome(null, e));
    }
  }

  @Override
  public long applied() {
    return machines.stream().mapToLong(CountingStateMachine::count).sum();
  }
}
