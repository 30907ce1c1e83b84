package io.synod.benchmarks.ratis;

import io.synod.api.replication.Outcome;
import io.synod.testkit.cluster.NodeAddresses;
import io.synod.tools.bench.peers.ComparedSystem;
import io.synod.tools.bench.peers.Setup;
import io.synod.tools.cluster.Wiring;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.ratis.client.RaftClient;
import org.apache.ratis.conf.Parameters;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.grpc.GrpcConfigKeys;
import org.apache.ratis.grpc.GrpcTlsConfig;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.protocol.RaftClientRequest;
import org.apache.ratis.protocol.RaftGroup;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.util.TimeDuration;

/**
 * The servers of one group. Embedded, commands go directly to the leader's server, as they do
 * for Synod, jgroups-raft and SOFAJRaft.
 */
final class ComparedRatis implements ComparedSystem {
  private final List<RaftServer> servers = new ArrayList<>();
  private final List<CountingStateMachine> machines = new ArrayList<>();
  private final RaftGroupId groupId = RaftGroupId.randomId();
  private final ClientId clientId = ClientId.randomId();
  private final AtomicLong calls = new AtomicLong();
  private RaftServer leader;
  private RaftClient client;
  private boolean remote;

  static ComparedRatis start(Setup setup, Wiring wiring) throws IOException {
    List<NodeAddresses> addresses = wiring.addresses();
    List<RaftPeer> peers = RatisServer.peers(addresses);
    ComparedRatis system = new ComparedRatis();
    RaftGroup group = RaftGroup.valueOf(system.groupId, peers);
    for (int i = 0; i < setup.nodes(); i++) {
      CountingStateMachine machine = new CountingStateMachine(setup.delays().at(i));
      system.machines.add(machine);
      system.servers.add(RatisServer.start(
          peers.get(i), addresses.get(i).listen().port(), group, setup.directory(), machine,
          settings(setup.durable()), tls(wiring.keys(i))));
    }
    system.client = RaftClient.newBuilder().setProperties(new RaftProperties())
        .setParameters(tls(wiring.clientKeys())).setRaftGroup(group).build();
    RaftPeer leader = group.getPeer(system.client.io().send(Message.EMPTY).getServerId());
    system.leader = system.servers.get(peers.indexOf(leader));
    setup.delays().leads(peers.indexOf(leader));
    system.remote = setup.deployment().remote();
    return system;
  }

  private static Parameters tls(Optional<Path> keys) {
    Parameters parameters = new Parameters();
    keys.ifPresent(own -> GrpcConfigKeys.TLS.setConf(parameters, new GrpcTlsConfig(
        own.resolve("tls.key").toFile(), own.resolve("tls.crt").toFile(),
        own.resolve("ca.crt").toFile(), true)));
    return parameters;
  }

  static RaftProperties settings(boolean durable) {
    RaftProperties properties = new RaftProperties();
    RaftServerConfigKeys.Log.setUnsafeFlushEnabled(properties, !durable);
    // By default a follower forces each message of the leader before it writes the next one.
    RaftServerConfigKeys.Log.setAppendEntriesComposeEnabled(properties, false);
    // By default each new commit index is another log entry.
    RaftServerConfigKeys.Log.setLogMetadataEnabled(properties, false);
    // By default the leader refuses more than 4,096 outstanding commands.
    RaftServerConfigKeys.Write.setElementLimit(properties, 1 << 16);
    // With the default time-outs a pause of the garbage collector changes the leader.
    RaftServerConfigKeys.Rpc.setTimeoutMin(properties, TimeDuration.ONE_SECOND.multiply(2));
    RaftServerConfigKeys.Rpc.setTimeoutMax(properties, TimeDuration.ONE_SECOND.multiply(3));
    return properties;
  }

  @Override
  public CompletionStage<Outcome> submit(byte[] command) {
    if (remote) {
      return client.async().send(Message.valueOf(ByteString.copyFrom(command)))
          .handle(RatisServer::outcome);
    }
    RaftClientRequest request = RaftClientRequest.newBuilder().setClientId(clientId)
        .setServerId(leader.getId()).setGroupId(groupId).setCallId(calls.incrementAndGet())
        .setType(RaftClientRequest.writeRequestType())
        .setMessage(Message.valueOf(ByteString.copyFrom(command))).build();
    try {
      return leader.submitClientRequestAsync(request).handle(RatisServer::outcome);
    } catch (IOException e) {
      return CompletableFuture.completedFuture(RatisServer.outcome(null, e));
    }
  }

  @Override
  public long applied(int node) {
    return machines.get(node).count();
  }

  @Override
  public void close() throws IOException {
    client.close();
    for (RaftServer server : servers) {
      server.close();
    }
  }
}
