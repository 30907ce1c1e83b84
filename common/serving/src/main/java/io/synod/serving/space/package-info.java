/**
 * Decides whether disk and heap have space for commands, snapshots and the log.
 *
 * <p>May use the API and the algorithms. Never {@code snapshot} or {@code gateway}.
 */
@Internal
package io.synod.serving.space;

import io.synod.api.Internal;
