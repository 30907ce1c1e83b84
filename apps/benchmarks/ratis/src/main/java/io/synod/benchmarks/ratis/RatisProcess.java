package io.synod.benchmarks.ratis;

import io.synod.testkit.cluster.FreePorts;
import io.synod.testkit.cluster.NodeAddresses;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import org.apache.ratis.conf.Parameters;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.protocol.RaftGroup;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeer;

/**
 * One server with its files in the working directory: {@code RatisProcess INDEX PORT,PORT,…}. The
 * first half of the servers founds the group.
 */
final class RatisProcess {
  static final RaftGroupId GROUP = RaftGroupId.valueOf(new UUID(1, 1));

  private RatisProcess() {}

  static List<RaftPeer> peers(List<String> ports) {
    return RatisServer.peers(ports.stream().map(Integer::parseInt)
        .map(port -> NodeAddresses.at(FreePorts.HOST, port, port, port)).toList());
  }

  /** Runs until the process is killed. */
  public static void main(String[] args) throws IOException, InterruptedException {
    int index = Integer.parseInt(args[0]);
    List<String> ports = List.of(args[1].split(",", -1));
    List<RaftPeer> founders = peers(ports).subList(0, ports.size() / 2);
    // A server that is not a founding member must know the group, but no members.
    RaftGroup group =
        index < founders.size() ? RaftGroup.valueOf(GROUP, founders) : RaftGroup.valueOf(GROUP);
    RatisServer.start(peers(ports).get(index), Integer.parseInt(ports.get(index)), group,
        Path.of("").toAbsolutePath(), new CountingStateMachine(() -> {}), new RaftProperties(),
        new Parameters());
    Thread.currentThread().join();
  }
}
