package io.synod.typed.commit;

import java.util.Optional;

/**
 * The answer to {@link Prepare}. Only the first one has a value or a reason: they are not stored.
 */
record Vote(Phase phase, Optional<Object> value, String reason) {
  static Vote of(Phase phase, String reason) {
    return new Vote(phase, Optional.empty(), reason);
  }
}
