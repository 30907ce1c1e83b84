package io.synod.benchmarks.ratis;

import io.synod.api.replication.Outcome;
import io.synod.testkit.cluster.FreePorts;
import io.synod.tools.bench.move.ReconfigurableSystem;
import io.synod.tools.cluster.ServerProcess;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.apache.ratis.client.RaftClient;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.protocol.RaftGroup;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.retry.RetryPolicies;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.util.TimeDuration;

/** The servers of one group, and a client that finds the new leader after a change. */
final class MovingRatis implements ReconfigurableSystem {
  private static final TimeDuration RETRY = TimeDuration.valueOf(1, TimeUnit.MILLISECONDS);

  private final int voters;
  private final List<RaftPeer> peers;
  private final List<ServerProcess> servers = new ArrayList<>();
  private RaftClient client;

  private MovingRatis(int voters, List<RaftPeer> peers) {
    this.voters = voters;
    this.peers = peers;
  }

  static MovingRatis start(int voters, Path directory) throws IOException {
    List<String> ports = FreePorts.find(2 * voters).stream().map(String::valueOf).toList();
    List<RaftPeer> peers = RatisProcess.peers(ports);
    MovingRatis system = new MovingRatis(voters, peers);
    for (int i = 0; i < peers.size(); i++) {
      system.servers.add(ServerProcess.start(directory,
          ServerProcess.measured(HEAP_BYTES, RatisProcess.class, "" + i, String.join(",", ports)),
          Map.of()));
    }
    system.client = RaftClient.newBuilder().setProperties(new RaftProperties())
        .setRaftGroup(RaftGroup.valueOf(RatisProcess.GROUP, peers))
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
    servers.forEach(ServerProcess::close);
  }
}
