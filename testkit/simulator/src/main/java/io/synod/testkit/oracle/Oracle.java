package io.synod.testkit.oracle;

import java.util.Objects;

/** An observer that checks one property and reports when it is violated. */
public abstract class Oracle implements Observer {
  private final ViolationReporter reporter;

  /** Reports to {@code reporter}. */
  protected Oracle(ViolationReporter reporter) {
    this.reporter = Objects.requireNonNull(reporter, "reporter");
  }

  /** Reports the two facts that contradict each other. */
  protected final void violated(String first, String second) {
    reporter.violated(getClass().getSimpleName(), first, second);
  }

  /** The same for a part of the property that has another {@link Aspect}, and so its own name. */
  protected final void violated(String part, String first, String second) {
    reporter.violated(part, first, second);
  }

  /** Reports that the property is not checked this time. */
  protected final void exempted(Exemption exemption) {
    reporter.exempted(exemption);
  }
}
