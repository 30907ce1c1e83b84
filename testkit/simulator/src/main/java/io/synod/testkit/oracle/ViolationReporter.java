package io.synod.testkit.oracle;

/** Receives the violations that oracles find. */
public interface ViolationReporter {
  /** Two facts violate a property. Called on the simulator's thread; must not block. */
  void violated(String property, String first, String second);

  /** A property was not checked, or a violation is allowed, for this reason. */
  default void exempted(Exemption exemption) {}

  /** The run has really used that feature, under its oracle. */
  default void used(String feature) {}
}
