/**
 * Says what a member is fit for. {@code MemberFacts} has what a node knows about it, and {@code
 * Fitness} has the conclusions. The interfaces lead to the parts of the node that act on them.
 *
 * <p>May use the API and {@code timing}.
 */
@Internal
package io.synod.peers.fitness;

import io.synod.api.Internal;
