package io.synod.tools.play;

import io.synod.api.model.NodeId;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** Explains what has happened, in one or two sentences each. For one thread. */
final class Story {
  private static final int KEPT = 30;

  private final Deque<Line> lines = new ArrayDeque<>();
  private long number;

  /** An explanation; {@code at} is the wall clock in milliseconds. */
  record Line(long number, long at, String text) {}

  void clear() {
    lines.clear();
  }

  void add(String text) {
    number++;
    lines.addFirst(new Line(number, System.currentTimeMillis(), text));
    if (lines.size() > KEPT) {
      lines.removeLast();
    }
  }

  /** The newest one first. */
  List<Line> lines() {
    return List.copyOf(lines);
  }

  /** Explains why a client has got its answer. */
  void answered(AcceptorBoard.Chosen number, String quorum) {
    add(number.text() + " is chosen (★), because a " + quorum + " has it on disk: "
        + names(number.voters()) + ". So the client has got its answer.");
  }

  void leaderStopped(NodeId leader, String how, AcceptorBoard.Chosen last) {
    add(leader + " was the leader and " + how + ". " + (last == null
        ? "The others elect another leader."
        : "The last number that was chosen is " + last.text() + ": " + names(last.voters())
            + " have it on disk."));
  }

  /**
   * Explains why the new leader knows everything that is chosen.
   *
   * @param reporters who told the new leader what they had voted for
   * @param last the last chosen number before the old leader stopped, or null
   * @param quorum what the variant calls a quorum
   */
  void newLeader(NodeId leader, Set<NodeId> reporters, AcceptorBoard.Chosen last, String quorum) {
    String asked = leader + " leads now. Before it may propose anything, a new leader must ask a "
        + quorum + " what they have voted for"
        + (reporters.isEmpty() ? "" : ", here " + names(reporters));
    if (last == null) {
      add(asked + ".");
      return;
    }
    Set<NodeId> both = new TreeSet<>(last.voters());
    both.retainAll(reporters);
    add(asked + ". " + (both.isEmpty() ? "One of them" : names(both)) + " had voted for "
        + last.text() + ", so " + last.text() + " stays chosen.");
  }

  /** The names as in a sentence. */
  static String names(Collection<NodeId> nodes) {
    List<String> names = new ArrayList<>(nodes.stream().map(NodeId::name).toList());
    if (names.size() < 2) {
      return String.join("", names);
    }
    String last = names.remove(names.size() - 1);
    return String.join(", ", names) + " and " + last;
  }
}
