package io.synod.benchmarks.ratis;

import io.synod.api.replication.Outcome;
import io.synod.testkit.cluster.FreePorts;
import io.synod.tools.bench.move.ReconfigurableSystem;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.apache.ratis.client.RaftClient;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.protocol.RaftGroup;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.retry.RetryPolicies;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.util.TimeDuration;

/** The servers of one group, and a client that finds the new leader after a change. */
final class MovingRatis implements ReconfigurableSystem {
  private static final TimeDuration RETRY = TimeDuration.valueOf(1, TimeUnit.MILLISECONDS);

  private final int voters;
  private final List<RaftPeer> peers;
  private final List<RaftServer> servers = new ArrayList<>();
  private RaftClient client;

  private MovingRatis(int voters, List<RaftPeer> peers) {
    this.voters = voters;
    this.peers = peers;
  }

  static MovingRatis start(int voters, Path directory) throws IOException {
    List<Integer> ports = FreePorts.find(2 * voters);
    List<RaftPeer> peers = RatisServer.peers(ports);
    MovingRatis system = new MovingRatis(voters, peers);
    RaftGroupId id = RaftGroupId.valueOf(UUID.randomUUID());
    RaftGroup founders = RaftGroup.valueOf(id, peers.subList(0, voters));
    for (int i = 0; i < peers.size(); i++) {
      // A server that is not a founding member must know the group, but no members.
      system.servers.add(RatisServer.start(
          peers.get(i), ports.get(i), i < voters ? founders : RaftGroup.valueOf(id),
          directory, new CountingStateMachine(), new RaftProperties()));
    }
    system.client = RaftClient.newBuilder().setProperties(new RaftProperties())
        .setRaftGroup(RaftGroup.valueOf(id, peers))
        .setRetryPolicy(RetryPolicies.retryForeverWithSleep(RETRY)).build();
    system.client.io().send(Message.EMPTY);
    return system;
  }

  @Override
  public Function<byte[], CompletionStage<Outcome>> sender() {
    return command -> client.async()
        .send(Message.valueOf(ByteString.copyFrom(command)))
        .handle(RatisServer::outcome);
  }

  @Override
  public CompletionStage<Void> voters(int from) {
    List<RaftPeer> voting = peers.subList(from, from + voters);
    List<RaftPeer> learning = new ArrayList<>(peers);
    learning.removeAll(voting);
    return CompletableFuture.runAsync(() -> {
      try {
        RaftClientReply reply = client.admin().setConfiguration(voting, learning);
        if (!reply.isSuccess()) {
          throw new IllegalStateException("the members were not changed: " + reply);
        }
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    });
  }

  @Override
  public void close() throws IOException {
    client.close();
    for (RaftServer server : servers) {
      server.close();
    }
  }
}
