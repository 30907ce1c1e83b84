package io.synod.tools.torture.workload;

import io.synod.api.replication.ReadMode;
import io.synod.testkit.linearizability.HistoryFile;
import io.synod.testkit.linearizability.Operation;
import io.synod.tools.torture.cluster.TortureCluster;
import io.synod.tools.torture.cluster.TorturePlan;
import io.synod.tools.workload.Answer;
import io.synod.tools.workload.ClientContext;
import io.synod.tools.workload.ClientHistory;
import io.synod.tools.workload.HistoryCheck;
import io.synod.tools.workload.KeyRing;
import io.synod.tools.workload.KeyRing.Kind;
import io.synod.tools.workload.LoadClient;
import io.synod.tools.workload.LoadMeter;
import io.synod.tools.workload.RedisSession;
import io.synod.tools.workload.Session;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;

/** Registers, texts, counters and accounts in the key-value service. */
public final class KeyValueWorkload implements Workload {
  /** Longer than the servers wait for an answer. */
  private static final int ANSWER_MILLIS = 6_000;
  private static final int MAX_PAUSE_MILLIS = 20;
  /** Redis or Java, with linearizable reads or with reads under leases. */
  private static final int KINDS = 4;
  /** Nobody expects an answer after a fault that the variant does not survive. */
  private static final Duration SHORT = Duration.ofSeconds(10);

  private final TorturePlan plan;
  private final TortureCluster cluster;
  private final JavaClients javaClients;
  private final ClientContext context;
  private final ClientHistory history = new ClientHistory();
  private final List<Period> withoutLeases = new ArrayList<>();
  /** The operations whose effects {@link #end} shows. */
  private List<Operation> before = List.of();
  private List<Operation> end = List.of();

  public KeyValueWorkload(TorturePlan plan, TortureCluster cluster, LoadMeter meter) {
    this.plan = plan;
    this.cluster = cluster;
    this.javaClients = new JavaClients(cluster);
    KeyRing keys = new KeyRing(List.of(Kind.REGISTER, Kind.TEXT, Kind.COUNTER, Kind.ACCOUNTS), 1);
    this.context = new ClientContext(keys, history, meter, MAX_PAUSE_MILLIS);
  }

  @Override
  public Runnable client(int number, CountDownLatch stop) {
    return new LoadClient(
        number, onlyReads(number), session(number), context, stop, plan.seed() + number);
  }

  /**
   * On a node that is cut off, a client soon waits for the answer to a change. So only clients
   * without changes can get many answers there, which must not be stale.
   */
  private static boolean onlyReads(int client) {
    return client % KINDS == 1 || client % (2 * KINDS) == 2 * KINDS - 1;
  }

  /**
   * Every second client speaks the Redis protocol, and every other pair reads under leases. Java
   * clients begin at a random node, the others at different ones.
   */
  private Session session(int client) {
    ReadMode mode = readMode(client);
    return client % 2 == 0
        ? new RedisSession(
            cluster.redisAddresses(), client / KINDS + client % KINDS, mode.name(), ANSWER_MILLIS)
        : javaSession(mode, Duration.ofMillis(ANSWER_MILLIS));
  }

  private Session javaSession(ReadMode mode, Duration timeLimit) {
    return javaClients.session(cluster.addresses(), mode, timeLimit);
  }

  private static ReadMode readMode(int client) {
    return client % KINDS < 2 ? ReadMode.LINEARIZABLE : ReadMode.LEASE;
  }

  @Override
  public void ignoreLeases(Period period) {
    withoutLeases.add(period);
  }

  private boolean mayBeStale(Operation operation) {
    return operation.kind() == Operation.Kind.READ
        && readMode(operation.client()) == ReadMode.LEASE && withoutLeases.stream()
            .anyMatch(period -> period.touches(operation.invoked(), operation.returned()));
  }

  @Override
  public Optional<String> refusal(int node) {
    try (Session session =
        new RedisSession(cluster.redisAddresses(), node, "linearizable", ANSWER_MILLIS)) {
      return cluster.keysOfAllShards("health").stream()
          .map(key -> Map.entry(key, session.call("SET", key, TortureCluster.id(node))))
          .filter(call -> !(call.getValue() instanceof Answer.Done)).findFirst()
          .map(call -> cluster.shards().map(all -> all.groupOf(call.getKey()) + ": ").orElse("")
              + call.getValue());
    }
  }

  /** The value does not stay, because it would be in all later snapshots. */
  @Override
  public Optional<Answer> writeLarge(int bytes, Duration timeLimit) {
    try (Session session = javaSession(ReadMode.LINEARIZABLE, timeLimit)) {
      return Optional.of(session.transaction(List.of(
          new String[] {"SET", "large", "x".repeat(bytes)}, new String[] {"DEL", "large"})));
    }
  }

  /** Also reads every key once more. */
  @Override
  public List<String> compare(List<Integer> members) throws InterruptedException {
    before = history.operations();
    FinalState state = new FinalState(javaClients, cluster.addresses(), plan.timeLimit().time());
    Optional<List<Operation>> reads = state.read(before);
    if (reads.isEmpty()) {
      return List.of("the cluster does not answer at the end");
    }
    end = reads.get();
    if (cluster.shards().isPresent()) {
      return state.differences(cluster);
    }
    Map<String, String> digests = state.digests(members);
    return digests.values().stream().distinct().count() == 1 ? List.of()
        : List.of("the replicas differ: " + digests);
  }

  @Override
  public CheckResult check() throws IOException {
    List<Operation> all = new ArrayList<>(history.operations());
    boolean more = all.size() > before.size();
    all.removeIf(this::mayBeStale);
    all.addAll(end);
    if (more) {
      new FinalState(javaClients, cluster.addresses(), SHORT).read(before).ifPresent(all::addAll);
    }
    HistoryFile.write(cluster.directory.resolve("history.jsonl"), all);
    HistoryCheck check = HistoryCheck.of(before, history.rejected(), end, all);
    List<String> findings = new ArrayList<>(check.findings());
    history.wrongTotals().stream().findFirst().ifPresent(findings::add);
    return new CheckResult(check.acknowledged(), check.missing(), check.repeated(),
        check.linearizable(), findings);
  }
}
