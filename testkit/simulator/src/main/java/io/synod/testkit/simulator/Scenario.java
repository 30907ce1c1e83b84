package io.synod.testkit.simulator;

import io.synod.api.MayGrow;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.Collections;
import java.util.EnumSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * The size of a run and its possible faults: everything that can be reduced while the seed and the
 * variant stay the same. Immutable.
 *
 * <p>Later releases may add components.
 *
 * @param nodes 0 draws their number from the seed
 * @param onlyFaults if present, only these single faults are injected (see
 *     {@link Simulation#onlyFaults})
 */
@MayGrow
public record Scenario(
    int nodes, double seconds, Set<FaultKind> faults, Optional<Set<String>> onlyFaults,
    int clients, double thinkMillis) {
  /** Copies the sets and keeps their order. */
  public Scenario {
    Set<FaultKind> kinds = EnumSet.noneOf(FaultKind.class);
    kinds.addAll(faults);
    faults = Collections.unmodifiableSet(kinds);
    onlyFaults = onlyFaults.map(names -> Collections.unmodifiableSet(new TreeSet<>(names)));
  }

  /** A copy with this many nodes. */
  public Scenario nodes(int fewer) {
    return new Scenario(fewer, seconds, faults, onlyFaults, clients, thinkMillis);
  }

  /** A copy in which faults last this long. */
  public Scenario seconds(double shorter) {
    return new Scenario(nodes, shorter, faults, onlyFaults, clients, thinkMillis);
  }

  /** A copy with these kinds of faults. */
  public Scenario faults(Set<FaultKind> fewer) {
    return new Scenario(nodes, seconds, fewer, onlyFaults, clients, thinkMillis);
  }

  /** A copy with only these single faults. */
  public Scenario onlyFaults(Set<String> names) {
    return new Scenario(nodes, seconds, faults, Optional.of(names), clients, thinkMillis);
  }

  /** A copy with this many clients and this average pause. */
  public Scenario load(int fewer, double longer) {
    return new Scenario(nodes, seconds, faults, onlyFaults, fewer, longer);
  }

  /** The equivalent options of {@code synod sim}. */
  public String options() {
    String only = onlyFaults.map(names -> " --only-faults " + list(names)).orElse("");
    String size = nodes == 0 ? "" : "--nodes " + nodes + " ";
    return size + "--sim-seconds " + plain(seconds) + " --faults " + kinds()
        + only + " --clients " + clients + " --think-millis " + plain(thinkMillis);
  }

  private String kinds() {
    if (faults.size() == FaultKind.values().length) {
      return "all";
    }
    return list(faults.stream().map(FaultKind::label)
        .collect(Collectors.toCollection(TreeSet::new)));
  }

  private static String list(Set<String> names) {
    return names.isEmpty() ? "none" : String.join(",", names);
  }

  private static String plain(double number) {
    BigDecimal exact = BigDecimal.valueOf(number);
    return exact.setScale(Math.max(0, exact.stripTrailingZeros().scale()), RoundingMode.UNNECESSARY)
        .toPlainString();
  }
}
