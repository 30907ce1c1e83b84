package io.synod.reconfig.rules;

import io.synod.api.model.Configuration;
import io.synod.api.model.IntersectionCheck;
import io.synod.api.model.Member;
import io.synod.api.model.NodeId;
import io.synod.api.model.QuorumSystem;
import io.synod.api.model.Role;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import java.util.zip.CRC32;

/** The properties of quorums that the rest of Synod depends on, found by asking the quorums. */
public final class QuorumTraits {
  /** A fingerprint covers the beginnings of so many orders of the acceptors. */
  private static final int ORDERS = 256;
  /** Up to so many acceptors, most of those beginnings are the same few sets. */
  private static final int FEW = 9;

  private QuorumTraits() {}

  /** Whether any one acceptor is a read quorum, so that a write needs them all. */
  public static boolean readsOne(QuorumSystem system) {
    return system.acceptors().stream().map(Collections::singleton).allMatch(system::isReadQuorum);
  }

  /** Whether the read and write quorums are the majorities, whatever the plugin is called. */
  public static boolean areMajorities(QuorumSystem system) {
    return new QuorumShape(system).sets().allMatch(some -> {
      boolean isMajority = 2 * some.size() > system.acceptors().size();
      return system.isReadQuorum(some) == isMajority && system.isWriteQuorum(some) == isMajority;
    });
  }

  /** Whether the quorums with that text are made for auxiliaries, before any roles are chosen. */
  public static boolean expectsAuxiliaries(
      Function<Configuration, QuorumSystem> quorums, String spec) {
    return holds(quorums, spec, QuorumSystem::expectsAuxiliaries);
  }

  /**
   * Whether the quorums with that text have a property that does not depend on the members. False
   * if they fit no usual members.
   */
  public static boolean holds(Function<Configuration, QuorumSystem> quorums, String spec,
      Predicate<QuorumSystem> property) {
    return Stream.of(3, 5, 7, 9).map(size -> new Configuration(IntStream.rangeClosed(1, size)
            .mapToObj(i -> Member.initial("n" + i, "n" + i + ":1")).toList(), spec))
        .flatMap(usual -> ifTheyFit(quorums, usual, property::test).stream()).findFirst()
        .orElse(false);
  }

  /** The answer of those quorums; empty if they throw, which {@link #error} reports. */
  static <T> Optional<T> ifTheyFit(Function<Configuration, QuorumSystem> quorums,
      Configuration configuration, Function<QuorumSystem, T> question) {
    try {
      return Optional.of(question.apply(quorums.apply(configuration)));
    } catch (RuntimeException | LinkageError e) {
      return Optional.empty();
    }
  }

  /** Why no cluster may have the quorums of that configuration; empty if one may. */
  public static Optional<String> error(
      Function<Configuration, QuorumSystem> quorums, Configuration configuration) {
    return disjoint(quorums, configuration).or(() -> guarded(() -> {
      // A method that throws must do so now, and not when the cluster has these quorums.
      QuorumSystem system = quorums.apply(configuration);
      system.expectsAuxiliaries();
      system.expectsLostVotes();
      readsOne(system);
      fingerprint(system);
      system.acceptors().forEach(
          id -> Objects.requireNonNull(system.excluding(Collections.singleton(id)), "excluding"));
      return Optional.empty();
    }));
  }

  private static Optional<String> disjoint(
      Function<Configuration, QuorumSystem> quorums, Configuration configuration) {
    return guarded(
        () -> IntersectionCheck.validationError(quorums.apply(configuration), configuration));
  }

  private static Optional<String> guarded(Supplier<Optional<String>> check) {
    try {
      return check.get();
    } catch (IllegalArgumentException e) {
      return Optional.of(String.valueOf(e.getMessage()));
    } catch (RuntimeException | LinkageError e) { // a request must not stop the leader
      return Optional.of("the quorum plugin throws " + e);
    }
  }

  /** Whether these acceptors, without the auxiliaries among them, are a write quorum. */
  static boolean keepTheLog(Configuration configuration, QuorumSystem system, Set<NodeId> some) {
    Set<NodeId> mains = new TreeSet<>(some);
    mains.removeAll(configuration.auxiliaries());
    return system.isWriteQuorum(mains);
  }

  /** Whether the leader may suspend the main acceptors among {@code failed}, and then go on. */
  static boolean fitWithout(Function<Configuration, QuorumSystem> quorums,
      Configuration configuration, Set<NodeId> failed) {
    List<Member> members = configuration.members().stream()
        .map(m -> m.role() == Role.ACCEPTOR && failed.contains(m.id())
            ? Suspension.suspend(configuration, m) : m).toList();
    if (members.stream().noneMatch(member -> member.role() == Role.ACCEPTOR)) {
      return false;
    }
    Configuration next = configuration.members(members);
    Set<NodeId> left = new TreeSet<>(next.acceptors());
    left.removeAll(failed);
    return disjoint(quorums, next).isEmpty() && quorums.apply(next).isReadQuorum(left)
        && keepTheLog(next, quorums.apply(next), left);
  }

  /** A number that is the same for the same quorums, and most likely another one for others. */
  public static long fingerprint(QuorumSystem system) {
    List<NodeId> acceptors = system.acceptors();
    List<Integer> order = new ArrayList<>(IntStream.range(0, acceptors.size()).boxed().toList());
    int[] known = order.size() <= FEW ? kindsOfAllSets(system) : new int[0];
    Random random = new Random(order.size());
    CRC32 sum = new CRC32();
    for (int i = 0; i < ORDERS; i++) {
      Set<NodeId> some = new TreeSet<>();
      int bits = 0;
      for (int index : order) {
        if (known.length > 0) {
          bits |= 1 << index;
          sum.update(known[bits]);
        } else {
          some.add(acceptors.get(index));
          sum.update(kind(system, some));
        }
      }
      Collections.shuffle(order, random);
    }
    return sum.getValue();
  }

  /** Bit i of an index stands for acceptor i. */
  private static int[] kindsOfAllSets(QuorumSystem system) {
    List<NodeId> acceptors = system.acceptors();
    int[] kinds = new int[1 << acceptors.size()];
    for (int bits = 1; bits < kinds.length; bits++) {
      Set<NodeId> some = new TreeSet<>();
      for (int left = bits; left != 0; left &= left - 1) {
        some.add(acceptors.get(Integer.numberOfTrailingZeros(left)));
      }
      kinds[bits] = kind(system, some);
    }
    return kinds;
  }

  /** Equal for two sets if they are the same kinds of quorum. */
  static int kind(QuorumSystem system, Set<NodeId> some) {
    return (system.isReadQuorum(some) ? 2 : 0) + (system.isWriteQuorum(some) ? 1 : 0);
  }
}
