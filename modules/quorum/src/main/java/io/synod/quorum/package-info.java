/**
 * Quorum systems: which sets of acceptors may read and which may write. Each system has a plugin
 * that creates it. {@link io.synod.api.model.IntersectionCheck} refuses systems whose quorums do
 * not intersect.
 *
 * <p>May use the API only.
 */
@Internal
package io.synod.quorum;

import io.synod.api.Internal;
