package io.synod.tools.play;

import io.synod.api.model.Ballot;
import io.synod.api.model.InstanceId;
import io.synod.api.model.NodeId;
import io.synod.api.model.Phase1c;
import io.synod.api.model.QuorumSystem;
import io.synod.api.model.Value;
import io.synod.api.storage.DurableRecord;
import io.synod.replication.log.CommandRun;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;

/**
 * What the acceptors of a cluster have on disk, and which values are chosen because of it. Knows
 * only the last instances. Thread-safe.
 */
final class AcceptorBoard {
  private static final int INSTANCES = 64;
  private static final String SESSION = "session";

  private final Map<NodeId, TreeMap<Long, Entry>> logs = new TreeMap<>();
  private final TreeMap<Long, Map<Ballot, Set<NodeId>>> voters = new TreeMap<>();
  private final TreeMap<Long, Chosen> chosen = new TreeMap<>();
  private final Map<Ballot, Set<NodeId>> reported = new LinkedHashMap<>();
  private QuorumSystem quorums;

  /** What an acceptor has stored at an instance; {@code ballot} is null for a learned decision. */
  private record Entry(Ballot ballot, Value value) {}

  /** A value for which a write quorum has voted. */
  record Chosen(long instance, Value value, Set<NodeId> voters) {
    /** The value as the page shows it. */
    String text() {
      return AcceptorBoard.text(value);
    }

    boolean isCommand() {
      return !text().isEmpty() && Character.isDigit(text().charAt(0));
    }
  }

  /** The quorums that count from now on. */
  synchronized void quorums(QuorumSystem system) {
    quorums = system;
  }

  /** Whether these acceptors can choose a value. */
  synchronized boolean isQuorum(Set<NodeId> acceptors) {
    return quorums.isWriteQuorum(acceptors);
  }

  /** The acceptor starts, and reads its disk. */
  synchronized void opened(NodeId acceptor) {
    logs.put(acceptor, new TreeMap<>());
  }

  /** The record is on the acceptor's disk. */
  synchronized void stored(NodeId acceptor, DurableRecord record) {
    if (record instanceof DurableRecord.Voted voted) {
      votes(acceptor, voted.ballot(), voted.first(), voted.values());
    } else if (record instanceof DurableRecord.StoredPhase1c stored) {
      Phase1c phase1c = stored.phase1c();
      votes(acceptor, phase1c.ballot(), phase1c.firstUndecided(), phase1c.safeValues());
    } else if (record instanceof DurableRecord.Learned learned) {
      votes(acceptor, null, learned.first(), learned.values());
    } else if (record instanceof DurableRecord.Checkpoint checkpoint) {
      checkpoint.votes().forEach(vote -> votes(
          acceptor, vote.ballot(), vote.instance(), List.of(vote.value())));
    }
  }

  private void votes(NodeId acceptor, Ballot ballot, InstanceId first, List<Value> values) {
    TreeMap<Long, Entry> log = logs.computeIfAbsent(acceptor, id -> new TreeMap<>());
    long instance = first.number();
    for (Value value : values) {
      log.put(instance, new Entry(ballot, value));
      if (ballot != null) {
        voted(acceptor, ballot, instance, value);
      }
      instance++;
    }
    forget(log);
    forget(voters);
    forget(chosen);
  }

  private void voted(NodeId acceptor, Ballot ballot, long instance, Value value) {
    Set<NodeId> same = voters.computeIfAbsent(instance, i -> new TreeMap<>())
        .computeIfAbsent(ballot, b -> new TreeSet<>());
    same.add(acceptor);
    if (quorums != null && !chosen.containsKey(instance) && quorums.isWriteQuorum(same)) {
      chosen.put(instance, new Chosen(instance, value, same));
    }
  }

  private static void forget(TreeMap<Long, ?> log) {
    while (log.size() > INSTANCES) {
      log.pollFirstEntry();
    }
  }

  /** The acceptor has told the proposer of that ballot what it had voted for. */
  synchronized void reported(NodeId acceptor, Ballot ballot) {
    reported.computeIfAbsent(ballot, b -> new TreeSet<>()).add(acceptor);
    if (reported.size() > INSTANCES) {
      reported.remove(reported.keySet().iterator().next());
    }
  }

  /** Who has reported its votes to the proposer of that ballot. */
  synchronized Set<NodeId> reporters(Ballot ballot) {
    return new TreeSet<>(reported.getOrDefault(ballot, Set.of()));
  }

  /** The last chosen command; null if there is none among the last instances. */
  synchronized Chosen lastCommand() {
    return last(Chosen::isCommand).orElse(null);
  }

  /** The last instance in which this number was chosen. */
  synchronized Optional<Chosen> number(long number) {
    return last(each -> commands(each.value()).contains(Long.toString(number)));
  }

  private Optional<Chosen> last(Predicate<Chosen> wanted) {
    return chosen.descendingMap().values().stream().filter(wanted).findFirst()
        .map(last -> new Chosen(last.instance(), last.value(), new TreeSet<>(last.voters())));
  }

  /** The last instances, for the page; without those in which clients only register. */
  synchronized List<Map<String, Object>> last(int count) {
    TreeSet<Long> instances = new TreeSet<>();
    logs.values().forEach(log -> log.forEach((instance, entry) -> {
      if (!text(entry.value()).equals(SESSION)) {
        instances.add(instance);
      }
    }));
    List<Map<String, Object>> columns = new ArrayList<>();
    for (long instance : instances.descendingSet().stream().limit(count).sorted().toList()) {
      Map<String, Object> column = new LinkedHashMap<>();
      column.put("instance", instance);
      column.put("chosen", chosen.containsKey(instance) ? chosen.get(instance).text() : null);
      Map<String, Object> entries = new LinkedHashMap<>();
      logs.forEach((acceptor, log) -> {
        Entry entry = log.get(instance);
        if (entry != null) {
          entries.put(acceptor.name(), List.of(text(entry.value()),
              entry.ballot() == null ? "" : entry.ballot().proposer().name()));
        }
      });
      column.put("entries", entries);
      columns.add(column);
    }
    return columns;
  }

  /** The commands in a value: one number, or the first and the number of the others. */
  private static String text(Value value) {
    if (value.kind() != Value.Kind.BATCH) {
      return value.kind() == Value.Kind.SKIP ? "no-op" : "members";
    }
    Set<String> commands = commands(value);
    return commands.isEmpty() ? SESSION : commands.iterator().next()
        + (commands.size() > 1 ? " +" + (commands.size() - 1) : "");
  }

  /** The numbers in a batch. A client may have sent one several times. */
  private static Set<String> commands(Value value) {
    Set<String> commands = new LinkedHashSet<>();
    if (value.kind() == Value.Kind.BATCH) {
      CommandRun.forEach(value, (index, session, sequence, payload) ->
          commands.add(StandardCharsets.UTF_8.decode(payload).toString()));
    }
    commands.removeIf(String::isBlank);
    return commands;
  }
}
