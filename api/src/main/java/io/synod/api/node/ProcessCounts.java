package io.synod.api.node;

import io.synod.api.model.ClusterId;
import java.util.List;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** What a node or host has done. Reading it costs no replica any time. Thread-safe. */
public final class ProcessCounts {
  private final List<Traffic> ways = Stream.of(Via.values()).map(any -> new Traffic()).toList();
  private final List<LongAdder> sums = Stream.of(Sum.values()).map(any -> new LongAdder()).toList();
  private volatile boolean countsLocalCalls = true;
  private volatile ClusterId hostsId = ClusterId.NONE;

  /** How a request arrives. */
  public enum Via { CLIENT, LOCAL, REDIS }

  /** What the replicas of a host add up. The first two never fall, also if a replica leaves. */
  public enum Sum { DECIDED, COMMANDS, WAITING, SNAPSHOT_BYTES, MACHINES_BEHIND }

  /** The resources of every started node and host implement it. */
  public interface Source {
    ProcessCounts counts();
  }

  /** Those of the process with these resources; all 0 for a stand-in, such as a mock. */
  public static ProcessCounts of(NodeResources resources) {
    return resources instanceof Source source ? source.counts() : new ProcessCounts();
  }

  public void joined(ClusterId hosts) {
    hostsId = hosts;
  }

  /** The cluster that this host has joined. A node has its id in its status. */
  public ClusterId hostsId() {
    return hostsId;
  }

  public Traffic via(Via way) {
    return ways.get(way.ordinal());
  }

  /** For a port that passes its requests on as local calls, which must not count a second time. */
  public Traffic insteadOfLocalCalls(Via port) {
    countsLocalCalls = false;
    return via(port);
  }

  public void countLocal(Traffic.Answer answer) {
    if (countsLocalCalls) {
      via(Via.LOCAL).count(answer);
    }
  }

  /** The requests with such an answer, whichever way they came. */
  public long requests(Predicate<Traffic.Answer> which) {
    return ways.stream().mapToLong(way -> way.total(which)).sum();
  }

  public void add(Sum sum, long change) {
    if (change != 0) {
      sums.get(sum.ordinal()).add(change);
    }
  }

  public long sum(Sum sum) {
    return sums.get(sum.ordinal()).sum();
  }
}
