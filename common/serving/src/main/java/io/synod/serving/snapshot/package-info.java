/**
 * Writes, sends, receives and deletes the snapshots of a node.
 *
 * <p>May use {@code space}, {@code files} and the algorithms. Never {@code gateway}.
 */
@Internal
package io.synod.serving.snapshot;

import io.synod.api.Internal;
