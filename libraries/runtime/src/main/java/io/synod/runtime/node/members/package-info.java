/**
 * Requests to change the members, the variant or the leader, and their plans.
 *
 * <p>May use {@code loop} and {@code request}, the configuration, and the algorithms. Never the
 * classes that start a node.
 */
@Internal
package io.synod.runtime.node.members;

import io.synod.api.Internal;
