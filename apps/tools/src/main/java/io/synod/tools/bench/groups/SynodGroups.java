package io.synod.tools.bench.groups;

import com.sun.management.ThreadMXBean;
import io.synod.api.host.GroupSpec;
import io.synod.api.node.Node;
import io.synod.api.replication.Outcome;
import io.synod.tools.scenario.Run;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;

/** This build among the compared systems. */
final class SynodGroups implements ManyGroups {
  private final Run run;
  private CountedHosts hosts;
  private List<Node> leaders = List.of();

  SynodGroups(Run run) {
    this.run = run;
  }

  @Override
  public String name() {
    return PartProcess.SYNOD;
  }

  @Override
  public void start(Path directory) throws Exception {
    hosts = new CountedHosts(run, SERVERS);
  }

  @Override
  public void grow(int groups) throws Exception {
    leaders = hosts.leaders(hosts.create(GroupSpec.named("g"), groups));
  }

  @Override
  public CompletionStage<Outcome> submit(int group, byte[] command) {
    return leaders.get(group).submit(command);
  }

  @Override
  public long applied() {
    return hosts.applied();
  }

  /** A thread that has ended no longer counts, but few do under a steady load. */
  @Override
  public Map<String, Long> counts() {
    ThreadMXBean threads = ManagementFactory.getPlatformMXBean(ThreadMXBean.class);
    long[] all = threads.getAllThreadIds();
    return new TreeMap<>(Map.of("messages", hosts.messages(),
        "waits for another thread", Stream.of(threads.getThreadInfo(all)).filter(Objects::nonNull)
            .mapToLong(thread -> thread.getWaitedCount() + thread.getBlockedCount()).sum()));
  }
}
