package io.synod.replication.verify;

import io.synod.api.model.Configuration;
import io.synod.api.model.NodeId;
import io.synod.api.plugin.NodeContext;
import io.synod.peers.liveness.FailureDetector;
import io.synod.replication.EnclosingNode;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What follows for the members from the differences that this replica knows: which changes they
 * forbid, and which warning outlasts a change. An operator can {@link #accept} them. Loop thread
 * only.
 */
final class Differences {
  private static final String DEPARTED = "departed";
  private static final String FORMER_VOTERS = "former-voters";
  private static final String ACCEPT = "'synod verify --accept'";

  private final NodeContext context;
  private final EnclosingNode node;
  private final FailureDetector detector;
  private final Supplier<Set<NodeId>> regular;
  private final TextRecords records;
  /** Replicas that vote or may lead, or have done so, as far as this node has seen. */
  private final Set<NodeId> voters = new TreeSet<>();
  /** What the last comparison of newcomers has found. */
  private Set<NodeId> audited = new TreeSet<>();
  private final Set<NodeId> accepted = new TreeSet<>();
  private List<NodeId> replicas = List.of();
  private Optional<String> departed = Optional.empty();

  /** {@code regular} returns the members that the regular comparisons have found to differ. */
  Differences(NodeContext context, EnclosingNode node, FailureDetector detector,
      Supplier<Set<NodeId>> regular, TextRecords records) {
    this.context = context;
    this.node = node;
    this.detector = detector;
    this.regular = regular;
    this.records = records;
  }

  /** The journal is replayed. */
  void start() {
    departed = records.read(DEPARTED);
    records.read(FORMER_VOTERS).ifPresent(
        names -> Arrays.stream(names.split(",")).map(NodeId::of).forEach(voters::add));
  }

  /** Called every second, before the comparisons forget the members that have left. */
  void check() {
    Set<NodeId> differing = known();
    accepted.retainAll(differing);
    List<NodeId> now = List.copyOf(node.replicas());
    if (!now.equals(replicas)) {
      differing.removeIf(id -> !replicas.contains(id) && !now.contains(id));
      rememberDeparted(differing, now);
      audited.removeIf(id -> replicas.contains(id) && !now.contains(id));
      voters.retainAll(now);
      replicas = now;
    }
    Collection<NodeId> present = node.voters();
    voters.addAll(present);
    if (voters.size() == present.size()) {
      records.remove(FORMER_VOTERS);
    } else if (!differing.isEmpty()) { // only then must a restart not forget them
      records.put(FORMER_VOTERS, voters.stream().filter(id -> !present.contains(id))
          .map(NodeId::name).collect(Collectors.joining(",")));
    }
  }

  private Set<NodeId> known() {
    Set<NodeId> all = new TreeSet<>(regular.get());
    all.addAll(audited);
    return all;
  }

  /** A replica that most voters contradict takes its difference with it. */
  private void rememberDeparted(Set<NodeId> differing, List<NodeId> staying) {
    boolean leaves = replicas.contains(context.self()) && !staying.contains(context.self());
    boolean isDoubtful = !new Sides(voters, differing, this::answers).isConfirmed();
    List<NodeId> others = differing.stream().filter(
        id -> leaves || isDoubtful && voters.contains(id) && !staying.contains(id)).toList();
    if (!others.isEmpty() && departed.isEmpty()) {
      departed = Optional.of("the results or states of " + others + " differed from those of "
          + context.self() + " when " + (leaves ? context.self() : others) + " left the cluster."
          + " Keep their data until you know which is right. When no members differ, " + ACCEPT
          + " ends this warning");
      records.put(DEPARTED, departed.get());
      records.force();
    }
  }

  Optional<String> warning() {
    return departed;
  }

  boolean isVoter(NodeId id) {
    return voters.contains(id) || node.voters().contains(id);
  }

  Set<NodeId> audited() {
    return audited;
  }

  /** A comparison of newcomers has ended. */
  void audited(Set<NodeId> differing) {
    audited = differing;
  }

  Optional<String> objection(Configuration wanted, List<NodeId> newcomers, Set<NodeId> alsoFound) {
    Set<NodeId> differing = new TreeSet<>(regular.get());
    differing.addAll(alsoFound);
    differing.removeAll(accepted);
    Set<NodeId> members = new TreeSet<>(node.replicas());
    List<NodeId> staying = wanted.learners().stream()
        .filter(id -> members.contains(id) || newcomers.contains(id)).toList();
    members.removeIf(id -> !isVoter(id));
    // Former voters can stop a change, but cannot overrule the present ones.
    return Stream.of(members, new TreeSet<>(node.voters()))
        .flatMap(counted -> new Sides(counted, differing, this::answers)
            .objection(context.self(), staying, newcomers).stream())
        .findFirst().map(why -> why + ". See 'Compare the states' in docs/operations.md. To allow"
            + " the change anyway, run " + ACCEPT + " first");
  }

  private boolean answers(NodeId id) {
    return id.equals(context.self()) || detector.hears(id);
  }

  /** The differences that are known now forbid no change, and those of the past are forgotten. */
  void accept() {
    accepted.addAll(known());
    departed = Optional.empty();
    records.remove(DEPARTED);
    records.force();
  }
}
