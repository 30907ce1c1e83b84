package io.synod.node.finding;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * What other parts of a node add to its diagnosis. Each part registers a question before the node
 * starts. The questions are asked on the loop, every second and for each status, so they must be
 * quick and change nothing. An answer names what is wrong and what to do, without a final full
 * stop; it is empty while all is well.
 */
public final class Concerns {
  private final List<Concern> problems = new ArrayList<>();
  private final List<Concern> warnings = new ArrayList<>();
  private final List<Supplier<Optional<String>>> causes = new ArrayList<>();
  private Supplier<Optional<String>> behind = Optional::empty;

  /** A question, and what the log says when its answer is empty again. */
  private record Concern(Supplier<Optional<String>> text, String over, long graceNanos) {}

  /**
   * The node cannot serve, even if no request waits: it is not ready. The log has the text if it
   * lasts for some seconds, and {@code over} afterwards.
   */
  public void problem(Supplier<Optional<String>> text, String over) {
    problems.add(new Concern(text, over, Finding.GRACE_NANOS));
  }

  /** This node alone cannot serve, until it has caught up. */
  public void behind(Supplier<Optional<String>> text) {
    behind = text;
  }

  /** The service goes on, but the next failure would do more harm. Logged like a problem. */
  public void warning(Supplier<Optional<String>> text, String over) {
    warning(text, over, Finding.GRACE_NANOS);
  }

  /** A warning that is logged when it has lasted for that time. */
  public void warning(Supplier<Optional<String>> text, String over, long graceNanos) {
    warnings.add(new Concern(text, over, graceNanos));
  }

  /** A possible reason for missing progress; shown only while the service stands still. */
  public void cause(Supplier<Optional<String>> text) {
    causes.add(text);
  }

  public Optional<Finding> firstProblem() {
    return found(Finding.Kind.CONTRIBUTED, problems).stream().findFirst()
        .or(() -> behind.get().map(text -> new Finding(Finding.Kind.BEHIND, text)));
  }

  public List<Finding> warnings() {
    return found(Finding.Kind.WARNING, warnings);
  }

  public List<String> causes() {
    return causes.stream().flatMap(cause -> cause.get().stream()).toList();
  }

  private static List<Finding> found(Finding.Kind kind, List<Concern> concerns) {
    List<Finding> all = new ArrayList<>();
    for (Concern concern : concerns) {
      concern.text().get().ifPresent(
          text -> all.add(new Finding(kind, text, concern.over(), concern.graceNanos())));
    }
    return all;
  }
}
