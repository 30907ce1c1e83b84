package io.synod.model;

import com.google.common.collect.Sets;
import io.synod.api.model.Authority;
import io.synod.api.model.Ballot;
import io.synod.api.model.Configuration;
import io.synod.api.model.Era;
import io.synod.api.model.InstanceId;
import io.synod.api.model.NodeId;
import io.synod.api.model.QuorumSystem;
import io.synod.api.model.Reconfigure;
import io.synod.api.model.Value;
import io.synod.api.model.Vote;
import io.synod.testkit.simulator.VariantTraits;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Writes a trace as a TLA+ module with the constants of Trace.tla. */
final class TraceModule {
  static final String NAME = "Run";
  static final String CONFIGURATION = """
      INIT TraceInit
      NEXT TraceNext
      CONSTANTS Given <- RunScenario  Recorded <- RunSteps  Broken = "none"
      """;
  /** More ballots than a leader has in a short trace. */
  private static final int BASE = 10_000;

  private final Trace trace;
  private final TreeSet<Ballot> leaders = new TreeSet<>();
  private final Set<Ballot> ballots = new TreeSet<>();
  private final Set<Store> stores = new LinkedHashSet<>();
  private final Map<Value, Integer> commands = new HashMap<>();
  private final Map<Configuration, String> configurations = new LinkedHashMap<>();
  private long lastInstance;
  private int longestWindow;

  private TraceModule(Trace trace) {
    this.trace = trace;
  }

  static String of(Trace trace) {
    return new TraceModule(trace).text();
  }

  private String text() {
    trace.steps().forEach(this::step); // The number of a ballot depends on all the others.
    String steps = trace.steps().stream().map(this::step).collect(Collectors.joining(",\n  "));
    String definitions = configurations.keySet().stream().map(this::definition)
        .collect(Collectors.joining("\n"));
    return """
        ---- MODULE %s ----
        EXTENDS Trace
        %s
        RunScenario == [stores |-> %s, ballots |-> %s, reading |-> %s, base |-> %s,
          instances |-> %s, initial |-> %s, hasMaster |-> %s, classic |-> %s,
          nextBallotInSameEra |-> TRUE, sameId |-> {}, oldVoteAt |-> {}, passive |-> {}]
        RunSteps == <<
          %s>>
        ====
        """.formatted(NAME, definitions, tla(stores), tla(ballots),
        tla(new TreeSet<>(trace.all("Phase1a", "ballot", Ballot.class).toList())), BASE,
        lastInstance + longestWindow, configurations.values().stream().findFirst().orElse("{}"),
        tla(VariantTraits.of(trace.variant()).authority() == Authority.MASTER),
        tla(trace.all("Open", "classic", Boolean.class).anyMatch(classic -> classic)), steps);
  }

  private String step(TraceStep step) {
    return step.fields().entrySet().stream()
        .map(field -> ", " + field.getKey() + " |-> " + tla(field.getValue()))
        .collect(Collectors.joining("", "[kind |-> \"" + step.kind() + "\"", "]"));
  }

  private String tla(Object part) {
    if (part instanceof Ballot ballot) {
      Ballot leader = new Ballot(ballot.n(), ballot.proposer(), 0);
      ballots.add(ballot);
      leaders.add(leader);
      return Integer.toString(leaders.headSet(leader, true).size() * BASE + ballot.k());
    } else if (part instanceof Store store) {
      stores.add(store);
      return "\"" + store + "\"";
    } else if (part instanceof InstanceId instance) {
      lastInstance = Math.max(lastInstance, instance.number());
      return Long.toString(instance.number());
    } else if (part instanceof Era era) {
      return Long.toString(era.number());
    } else if (part instanceof Configuration configuration) {
      return configurations.computeIfAbsent(configuration, any -> "C" + configurations.size());
    } else if (part instanceof Value value) {
      return value(value);
    } else if (part instanceof Vote vote) {
      return join(List.of(vote.instance(), vote.ballot(), vote.value()), "<<", ">>");
    } else if (part instanceof List<?> window) {
      longestWindow = Math.max(longestWindow, window.size());
      return join(window, "<<", ">>");
    }
    return part instanceof Set<?> set
        ? join(set, "{", "}") : part.toString().toUpperCase(Locale.ROOT);
  }

  private String join(Collection<?> parts, String open, String close) {
    return parts.stream().map(this::tla).collect(Collectors.joining(", ", open, close));
  }

  private String value(Value value) {
    if (value.kind() == Value.Kind.RECONFIGURE) {
      Reconfigure change = Reconfigure.decode(value);
      return join(List.of(change.expected(), change.configuration()), "Reconfigure(", ")");
    }
    return value.equals(Value.SKIP)
        ? "Skip" : "Command(" + commands.computeIfAbsent(value, any -> commands.size()) + ")";
  }

  private String definition(Configuration of) {
    QuorumSystem system = trace.variant().quorums(of);
    return "%s == [stores |-> %s, auxiliaries |-> %s, read |-> %s, write |-> %s]".formatted(
        tla(of), tla(storesOf(of, of.acceptors())), tla(storesOf(of, of.auxiliaries())),
        tla(minimal(of, system::isReadQuorum)), tla(minimal(of, system::isWriteQuorum)));
  }

  private Set<Store> storesOf(Configuration of, Collection<NodeId> ids) {
    return ids.stream().map(id -> of.member(id).map(trace.stores()).orElseThrow())
        .collect(Collectors.toCollection(LinkedHashSet::new));
  }

  /** The power set has each set after its subsets. */
  private Set<Set<Store>> minimal(Configuration of, Predicate<Set<NodeId>> isQuorum) {
    Set<Set<Store>> quorums = new LinkedHashSet<>();
    for (Set<NodeId> ids : Sets.powerSet(new TreeSet<>(of.acceptors()))) {
      Set<Store> quorum = storesOf(of, ids);
      if (isQuorum.test(ids) && quorums.stream().noneMatch(quorum::containsAll)) {
        quorums.add(quorum);
      }
    }
    return quorums;
  }
}
