package io.synod.quorum;

import io.synod.api.membership.ChangePlan;
import io.synod.api.model.Configuration;
import io.synod.api.model.NodeId;
import io.synod.api.model.Role;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * Describes what each kind of failure does to a configuration with auxiliaries or sites, where the
 * number of tolerated failures does not say enough. Pure.
 */
public final class FailureCases {
  private final String mainAcceptors;
  private final String auxiliaries;
  private final boolean one;
  private final boolean help;
  private final String back;
  /** What follows if the service continues with one main acceptor only. */
  private final String alone;

  /** A failure, and what the service does then. */
  public record FailureCase(String failure, String effect) {}

  private FailureCases(List<NodeId> mainAcceptors, Set<NodeId> auxiliaries, Set<NodeId> silent,
      boolean processes, List<NodeId> witnesses) {
    this.mainAcceptors = text(mainAcceptors);
    this.auxiliaries = text(auxiliaries);
    this.one = mainAcceptors.size() == 1;
    this.help = !silent.containsAll(auxiliaries);
    this.back = back(mainAcceptors.size() == 2, processes, witnesses);
    this.alone = mainAcceptors.size() == 2 ? ". New writes are then on one disk only" : "";
  }

  /** A restarted node needs others that know whether its disk is an old copy. */
  private static String back(boolean two, boolean processes, List<NodeId> witnesses) {
    if (witnesses.isEmpty()) {
      return two && !processes ? "both are back" : "enough of them are back";
    }
    return (two ? "one of them is back" : "enough of them are back") + "; " + text(witnesses)
        + " notices a rolled-back data directory, unless it is from the last minute";
  }

  /**
   * The failures that matter for this configuration; empty if it has no auxiliaries, or while a
   * main acceptor does not answer.
   *
   * @param silent members that do not answer now
   * @param confirming the witnesses with which a node can continue after a restart
   */
  static List<FailureCase> of(
      Configuration configuration, Set<NodeId> silent, Collection<NodeId> confirming) {
    List<NodeId> mainAcceptors = configuration.members().stream()
        .filter(member -> member.role() == Role.ACCEPTOR).map(member -> member.id()).toList();
    if (configuration.auxiliaries().isEmpty()
        || mainAcceptors.stream().anyMatch(silent::contains)) {
      return List.of();
    }
    boolean processes = configuration.members().stream()
        .anyMatch(member -> member.role() == Role.AUXILIARY && member.isProcess());
    return new FailureCases(mainAcceptors, configuration.auxiliaries(), silent, processes,
        confirming.stream().filter(id -> !silent.contains(id)).toList()).all();
  }

  /**
   * The same for a judged configuration, and then the loss of each of its sites. Nothing about
   * auxiliaries that answer but do not help, as with a fixed leader.
   */
  public static List<FailureCase> of(ChangePlan.FaultTolerance tolerance) {
    List<FailureCase> cases = new ArrayList<>(withAuxiliaries(tolerance));
    tolerance.sites().forEach((site, loss) ->
        cases.add(new FailureCase("the site " + site + " is lost", loss.description())));
    return cases;
  }

  private static List<FailureCase> withAuxiliaries(ChangePlan.FaultTolerance tolerance) {
    Configuration judged = tolerance.configuration();
    boolean shouldHelp = !tolerance.silent().containsAll(judged.auxiliaries())
        && judged.acceptors().size() - judged.auxiliaries().size() > 1;
    return shouldHelp && tolerance.tolerates() < 1 ? List.of()
        : of(judged, new TreeSet<>(tolerance.silent()), tolerance.confirming());
  }

  private List<FailureCase> all() {
    List<FailureCase> cases = new ArrayList<>();
    if (one) {
      cases.add(new FailureCase(mainAcceptors + " fails", "the service stops until " + mainAcceptors
          + " is back, because only its disk has the newest writes"));
      cases.add(new FailureCase(auxiliaries + " fails", "the service continues"));
      return cases;
    }
    cases.add(new FailureCase("one of " + mainAcceptors + " fails", help
        ? "the service continues: " + auxiliaries + " votes until the configuration is without the"
            + " failed one" + alone
        : "the service stops until the failed one or " + auxiliaries + " is back"));
    cases.add(new FailureCase("the network between " + mainAcceptors + " fails", help
        ? "the one that gets the vote of " + auxiliaries + " continues; the other one reports that"
            + " it has no quorum" + alone
        : "the service stops until the network works or " + auxiliaries + " is back"));
    if (help) {
      cases.add(new FailureCase(auxiliaries + " fails",
          "the service continues; if one of " + mainAcceptors
          + " fails afterwards, it stops until one of the failed ones is back"));
    }
    cases.add(new FailureCase(mainAcceptors + " fail together",
        "the service stops until " + back));
    return cases;
  }

  private static String text(Iterable<NodeId> ids) {
    StringBuilder text = new StringBuilder();
    ids.forEach(id -> text.append(text.isEmpty() ? "" : " and ").append(id));
    return text.toString();
  }
}
