package io.synod.reconfig.rules;

import io.synod.api.model.Configuration;
import io.synod.api.model.Member;
import io.synod.api.model.NodeId;
import java.util.AbstractSet;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Finds a smallest set of members that forms or breaks a quorum. It tries only how many members of
 * each site and role are in the set. That is exact if these can take each other's place, and quick
 * for 27 acceptors in nine sites. Pure.
 */
public final class SmallestSet {
  /** After so many sets, the best one so far is the answer. */
  private static final int MAX_TRIED = 1 << 19;

  private final Predicate<Set<NodeId>> isQuorum;
  /** Whether the set must be a quorum, or the other members must be none. */
  private final boolean ofChosen;
  private final Set<NodeId> view = new View();
  private final List<NodeId> all = new ArrayList<>();
  private final Map<NodeId, Integer> positions = new LinkedHashMap<>();
  /** The position after the last member of each group. */
  private final int[] ends;
  private final boolean[] chosen;
  private int tried;

  private SmallestSet(Configuration configuration, List<NodeId> among,
      Predicate<Set<NodeId>> isQuorum, boolean ofChosen) {
    Map<List<Object>, List<NodeId>> alike = new LinkedHashMap<>();
    for (NodeId id : among) {
      Member member = configuration.member(id).orElseThrow();
      alike.computeIfAbsent(List.of(member.site(), member.role()), any -> new ArrayList<>())
          .add(id);
    }
    List<List<NodeId>> groups = List.copyOf(alike.values());
    this.isQuorum = isQuorum;
    this.ofChosen = ofChosen;
    this.ends = new int[groups.size()];
    for (int i = 0; i < ends.length; i++) {
      all.addAll(groups.get(i));
      ends[i] = all.size();
    }
    all.forEach(id -> positions.put(id, positions.size()));
    this.chosen = new boolean[all.size()];
  }

  /** A smallest subset of {@code among} that is a quorum. Earlier members are preferred. */
  public static List<NodeId> forming(
      Configuration configuration, List<NodeId> among, Predicate<Set<NodeId>> isQuorum) {
    return new SmallestSet(configuration, among, isQuorum, true).below(among);
  }

  /** A smallest subset without which the others are no quorum. {@code known} is such a subset. */
  static List<NodeId> breaking(Configuration configuration, List<NodeId> among, List<NodeId> known,
      Predicate<Set<NodeId>> isQuorum) {
    return new SmallestSet(configuration, among, isQuorum, false).below(known);
  }

  private List<NodeId> below(List<NodeId> known) {
    List<NodeId> best = known;
    while (!best.isEmpty() && choose(0, best.size() - 1)) {
      best = takeMinimal();
    }
    return best.stream().sorted().toList();
  }

  private boolean suffices() {
    return isQuorum.test(view) == ofChosen;
  }

  /**
   * Whether {@code more} further members, from {@code group} on, suffice. They stay chosen if they
   * do.
   */
  private boolean choose(int group, int more) {
    int from = group == 0 ? 0 : ends[group - 1];
    if (more == 0) {
      return tried++ < MAX_TRIED && suffices();
    } else if (more > all.size() - from || tried >= MAX_TRIED) {
      return false;
    }
    int count = Math.min(more, ends[group] - from);
    Arrays.fill(chosen, from, from + count, true);
    while (!choose(group + 1, more - count)) {
      if (count == 0) {
        return false;
      }
      chosen[from + --count] = false;
    }
    return true;
  }

  private List<NodeId> takeMinimal() {
    for (int i = chosen.length - 1; i >= 0; i--) {
      if (chosen[i]) {
        chosen[i] = false;
        chosen[i] = !suffices();
      }
    }
    List<NodeId> found = all.stream().filter(id -> chosen[positions.get(id)]).toList();
    Arrays.fill(chosen, false);
    return found;
  }

  /**
   * The set under test, without a copy: quorums ask it for each acceptor, in hundreds of thousands
   * of sets.
   */
  private final class View extends AbstractSet<NodeId> {
    @Override
    public boolean contains(Object id) {
      Integer position = positions.get(id);
      return position != null && chosen[position] == ofChosen;
    }

    @Override
    public Iterator<NodeId> iterator() {
      return all.stream().filter(this::contains).iterator();
    }

    @Override
    public int size() {
      return (int) all.stream().filter(this::contains).count();
    }
  }
}
