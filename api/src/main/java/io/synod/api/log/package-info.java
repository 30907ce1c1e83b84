/**
 * Following the log: the commands that took effect, their events, and positions to continue from.
 *
 * <p>May use {@code model}.
 */
@Internal(except = {
    AppliedCommand.class, LogOutcome.class, PieceStream.class, Position.class, StateStream.class
})
package io.synod.api.log;

import io.synod.api.Internal;
