package io.synod.testkit.oracle;

import io.synod.api.MayGrow;

/**
 * A violated property, with the two facts that contradict each other.
 *
 * <p>Later releases may add components.
 *
 * @param atNanos virtual time of the second fact
 */
@MayGrow
public record Violation(String property, String first, String second, long atNanos) {
  /** Whether the property concerns safety, progress or cost. */
  public Aspect aspect() {
    return Aspect.of(property);
  }

  @Override
  public String toString() {
    return property + " violated at " + atNanos / 1_000_000 + " ms: " + first + "; but " + second;
  }
}
