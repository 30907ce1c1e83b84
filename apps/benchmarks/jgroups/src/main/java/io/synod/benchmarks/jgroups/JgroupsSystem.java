package io.synod.benchmarks.jgroups;

import io.synod.api.model.InstanceId;
import io.synod.api.replication.Outcome;
import io.synod.testkit.cluster.FreePorts;
import io.synod.testkit.cluster.Wait;
import io.synod.tools.bench.peers.ComparedSystem;
import io.synod.tools.bench.peers.Setup;
import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jgroups.JChannel;
import org.jgroups.raft.RaftHandle;

/** The channels of one group; commands are sent to the leader's channel. */
final class JgroupsSystem implements ComparedSystem {
  private static final Outcome APPLIED = new Outcome.Applied(InstanceId.FIRST, new byte[0]);

  private final List<JChannel> channels = new ArrayList<>();
  private final List<RaftHandle> handles = new ArrayList<>();
  private final List<CountingStateMachine> machines = new ArrayList<>();
  private RaftHandle leader;

  static JgroupsSystem start(Setup setup) throws Exception {
    List<Integer> ports = FreePorts.find(setup.nodes());
    JgroupsSystem system = new JgroupsSystem();
    for (int i = 0; i < setup.nodes(); i++) {
      system.add("n" + (i + 1), stack(i, ports, setup));
    }
    system.awaitLeader();
    return system;
  }

  private void add(String id, String stack) throws Exception {
    JChannel channel = new JChannel(
        new ByteArrayInputStream(stack.getBytes(StandardCharsets.UTF_8)));
    channel.name(id);
    CountingStateMachine machine = new CountingStateMachine();
    RaftHandle handle = new RaftHandle(channel, machine);
    handle.raftId(id);
    channels.add(channel);
    machines.add(machine);
    handles.add(handle);
    channel.connect("bench");
  }

  private void awaitLeader() throws InterruptedException {
    while (leader == null) {
      Wait.pause(10);
      leader = handles.stream().filter(RaftHandle::isLeader).findFirst().orElse(null);
    }
  }

  /** The project's raft.xml with TCP as in its tcp.xml, and without delays. */
  private static String stack(int node, List<Integer> ports, Setup setup) {
    String hosts =
        ports.stream().map(port -> "127.0.0.1[" + port + "]").collect(Collectors.joining(","));
    String members = IntStream.rangeClosed(1, ports.size()).mapToObj(i -> "n" + i)
        .collect(Collectors.joining(","));
    return """
        <config xmlns="urn:org:jgroups">
          <TCP bind_addr="127.0.0.1" bind_port="%d" port_range="0" tcp_nodelay="true"
               recv_buf_size="5M" send_buf_size="5M" thread_pool.min_threads="2"
               thread_pool.max_threads="100" bundler.max_size="64K" diag.enabled="false"/>
          <TCPPING initial_hosts="%s" port_range="0"/>
          <MERGE3 max_interval="30000" min_interval="10000"/>
          <FD_SOCK/>
          <FD_ALL3/>
          <VERIFY_SUSPECT timeout="1500"/>
          <pbcast.NAKACK2 use_mcast_xmit="false"/>
          <UNICAST3 conn_expiry_timeout="0"/>
          <pbcast.STABLE desired_avg_gossip="50000" max_bytes="4M"/>
          <raft.NO_DUPES/>
          <pbcast.GMS print_local_addr="false" join_timeout="500"/>
          <UFC max_credits="4M" min_threshold="0.4"/>
          <MFC max_credits="4M" min_threshold="0.4"/>
          <FRAG4 frag_size="60K"/>
          <raft.ELECTION/>
          <raft.RAFT members="%s" raft_id="n%d" log_dir="%s" log_use_fsync="%b"
                     log_class="org.jgroups.protocols.raft.FileBasedLog" max_log_size="64M"/>
          <raft.REDIRECT/>
        </config>
        """.formatted(ports.get(node), hosts, members, node + 1, setup.directory(),
        setup.durable());
  }

  @Override
  public CompletionStage<Outcome> submit(byte[] command) {
    try {
      return leader.setAsync(command, 0, command.length).handle((result, failure) ->
          failure == null ? APPLIED : new Outcome.Indeterminate(failure.toString()));
    } catch (Exception e) { // The library declares this exception.
      return CompletableFuture.completedFuture(new Outcome.Indeterminate(e.toString()));
    }
  }

  @Override
  public long applied(int node) {
    return machines.get(node).count();
  }

  @Override
  public void close() {
    channels.forEach(JChannel::close);
  }
}
