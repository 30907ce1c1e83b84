package io.synod.benchmarks.ratis;

import io.synod.api.model.InstanceId;
import io.synod.api.replication.Outcome;
import io.synod.testkit.cluster.NodeAddresses;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.apache.ratis.conf.Parameters;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.grpc.GrpcConfigKeys;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.protocol.RaftGroup;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.RaftServerConfigKeys;

/** The common part of all uses of Ratis in this module. */
final class RatisServer {
  private static final byte[] NOTHING = {};

  private RatisServer() {}

  static List<RaftPeer> peers(List<NodeAddresses> addresses) {
    List<RaftPeer> peers = new ArrayList<>();
    for (int i = 0; i < addresses.size(); i++) {
      peers.add(RaftPeer.newBuilder().setId("n" + (i + 1))
          .setAddress(addresses.get(i).member().toString())
          .setClientAddress(addresses.get(i).listen().toString()).build());
    }
    return peers;
  }

  static RaftServer start(RaftPeer peer, int port, RaftGroup group, Path directory,
      CountingStateMachine machine, RaftProperties settings, Parameters tls) throws IOException {
    RaftProperties properties = new RaftProperties(settings);
    RaftServerConfigKeys.setStorageDir(
        properties, List.of(directory.resolve(peer.getId().toString()).toFile()));
    GrpcConfigKeys.Server.setPort(properties, port);
    // Otherwise Ratis refuses to replace a majority in one step.
    RaftServerConfigKeys.LeaderElection.setMemberMajorityAdd(properties, true);
    RaftServer server = RaftServer.newBuilder().setServerId(peer.getId()).setGroup(group)
        .setProperties(properties).setParameters(tls).setStateMachine(machine).build();
    server.start();
    return server;
  }

  static Outcome outcome(RaftClientReply reply, Throwable failure) {
    return reply != null && reply.isSuccess()
        ? new Outcome.Applied(InstanceId.of(Math.max(1, reply.getLogIndex())), NOTHING)
        : new Outcome.Indeterminate(String.valueOf(failure == null ? reply : failure));
  }
}
