/**
 * Applies decided entries to the state machine, and keeps the rest of the replicated state:
 * sessions, limits and fencing tokens. It also handles a state machine that throws an exception.
 *
 * <p>May use {@code log}, {@code limits}, {@code session} and {@code legacy}. Never {@code read} or
 * {@code verify}.
 */
@Internal
package io.synod.replication.apply;

import io.synod.api.Internal;
