package io.synod.api.membership;

import io.synod.api.MayGrow;
import java.util.List;

/**
 * The result of a request to cancel all pending changes; both lists are empty if no change was
 * pending.
 *
 * <p>Later releases may add components.
 *
 * @param cancelled the changes that will not be made
 * @param failures for each other change, a sentence that says why it was not cancelled
 */
@MayGrow
public record Cancellation(List<String> cancelled, List<String> failures) {
  /** Copies the lists. */
  public Cancellation {
    cancelled = List.copyOf(cancelled);
    failures = List.copyOf(failures);
  }
}
