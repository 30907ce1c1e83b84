package io.synod.api.node;

import io.synod.api.MayGrow;
import java.time.Duration;
import java.util.Optional;

/**
 * What waits for the state machine of a node.
 *
 * <p>Later releases may add components.
 *
 * @param lag for how long the oldest decided command, query or other call has waited or run; zero
 *     if the state machine is idle
 * @param bytes the memory of the decided commands that it has got and not applied
 * @param call the method of the state machine that runs now, as a text for people
 */
@MayGrow
public record MachineBacklog(Duration lag, long bytes, Optional<String> call) {
  /** That of an idle state machine. */
  public static final MachineBacklog NONE = new MachineBacklog(Duration.ZERO, 0, Optional.empty());
}
