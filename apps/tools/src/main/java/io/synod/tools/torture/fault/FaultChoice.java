package io.synod.tools.torture.fault;

import io.synod.commands.cli.CommandFailedException;
import io.synod.tools.torture.cluster.Subject;
import io.synod.tools.torture.cluster.TorturePlan;
import io.synod.tools.torture.fault.Fault.Loses;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The faults of a run.
 *
 * @param survivable the service must recover from each of these
 * @param exceeding after these the variant may stand still for ever, but must not answer wrongly
 * @param impossible faults that this machine or this storage cannot have, with the reason
 */
public record FaultChoice(List<Fault> survivable, List<Fault> exceeding, List<String> impossible) {
  /** All faults. */
  static List<Fault> all() {
    return Stream.of(
        ProcessFaults.all(), NetworkFaults.all(), DiskFaults.all(), SyncFaults.all(),
        LoadFaults.all(), ClockFaults.all(), HelperFaults.all(), FailoverFaults.all(),
        SiteFaults.all())
        .flatMap(List::stream).toList();
  }

  /**
   * Chooses the faults with these names, without names all.
   *
   * @param noDisks why the nodes have no file systems of their own, if so
   */
  public static FaultChoice of(List<String> names, TorturePlan plan, Optional<String> noDisks) {
    List<String> known = all().stream().map(Fault::name).toList();
    names.stream().filter(Predicate.not(known::contains)).findFirst().ifPresent(name -> {
      throw CommandFailedException.usage("--faults " + name + ": there is no such fault; known: "
          + String.join(", ", known));
    });
    FaultChoice choice =
        new FaultChoice(new ArrayList<>(), new ArrayList<>(), new ArrayList<>());
    all().stream().filter(fault -> names.isEmpty() || names.contains(fault.name()))
        .forEach(fault -> choice.add(fault, plan, noDisks));
    return choice.notEmpty();
  }

  /** For a variant that needs one of its members: it never recovers if that loses its votes. */
  public FaultChoice withoutLossOfVotes(Subject subject) {
    Predicate<Fault> losesVotes = fault -> fault.need() == Fault.Need.FILES
        || subject.forgets() && fault.loses() != Loses.NOTHING;
    List<String> without = new ArrayList<>(impossible);
    survivable.stream().filter(losesVotes)
        .forEach(fault -> without.add(fault.name() + ": the variant tolerates no failure"));
    return new FaultChoice(
        survivable.stream().filter(losesVotes.negate()).toList(), exceeding, without).notEmpty();
  }

  private FaultChoice notEmpty() {
    if (survivable.isEmpty() && exceeding.isEmpty()) {
      throw CommandFailedException.usage("none of the faults is possible: "
          + String.join("; ", impossible));
    }
    return this;
  }

  private void add(Fault fault, TorturePlan plan, Optional<String> noDisks) {
    Subject subject = plan.subject();
    Optional<String> obstacle = fault.need() == Fault.Need.SITES && plan.sites().isEmpty()
        ? Optional.of("it needs --sites") : obstacle(fault, subject, noDisks);
    if (obstacle.isPresent()) {
      impossible.add(fault.name() + ": " + obstacle.get());
    } else {
      (subject.forgets() && fault.loses() == Loses.MAJORITY ? exceeding : survivable).add(fault);
    }
  }

  /** Why the fault cannot occur here. */
  private static Optional<String> obstacle(
      Fault fault, Subject subject, Optional<String> noDisks) {
    if (subject.forgets() && fault.harmsDisk()) {
      return Optional.of("the nodes have no disk");
    } else if (subject.forgets() && fault.loses() == Loses.ALL_NODES) {
      return Optional.of("without disks, no node would remember anything");
    } else if (subject.shards().isPresent()
        && (fault.need() == Fault.Need.MASTER || fault.need() == Fault.Need.FAILOVER)) {
      return Optional.of("it is for single nodes, not for hosts");
    }
    return switch (fault.need()) {
      case NOTHING, FILES -> Optional.empty();
      case NETWORK, SITES -> unless(subject.usesNetwork(), "the nodes use no network");
      case REDIS -> unless(subject.machine().isEmpty(), "there is no port for Redis clients");
      case OWN_DISKS -> noDisks;
      case STRACE -> unless(SyncFaults.isPossible(),
          "strace is not installed, or may not trace processes");
      case CLOCK_LIBRARY -> unless(ClockFaults.library().isPresent(),
          "libfaketime is not installed");
      case ACCEPTORS -> unless(subject.variant().passive().isPresent(),
          "the variant has no passive acceptors");
      case MASTER -> unless(subject.needsMaster(), "the variant has no configuration master");
      case WITNESS -> unless(subject.witness().isPresent(), "the cluster has no witness");
      case FAILOVER -> unless(subject.failsOver(), "no member of the variant loses its vote");
      case FAILOVER_NETWORK -> unless(subject.failsOver() && subject.usesNetwork(),
          "it needs a network, and a variant in which a member can lose its vote");
    };
  }

  private static Optional<String> unless(boolean possible, String obstacle) {
    return possible ? Optional.empty() : Optional.of(obstacle);
  }

  /** The names of the faults that will be injected. */
  public String names() {
    return Stream.concat(survivable.stream(), exceeding.stream()).map(Fault::name)
        .collect(Collectors.joining(", "));
  }
}
