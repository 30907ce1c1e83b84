/**
 * Who should lead, above any election: preferences, transfers, and nodes whose elections differ.
 *
 * <p>May use {@code peers}, {@code plugin} and {@code reconfig}. It knows an election through the
 * API only.
 */
@Internal
package io.synod.node.leader;

import io.synod.api.Internal;
