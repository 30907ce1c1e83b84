/**
 * Changes of the members, from the request to the new configuration. A request goes from
 * {@link io.synod.reconfig.change.ReconfigurationClient} at any node to
 * {@code ReconfigurationServer} at the leader. {@code ReconfigurationCoordinator} carries the
 * change out, and {@link io.synod.reconfig.change.ActiveConfiguration} keeps each node informed.
 *
 * <p>May use the API only, also to reach the source of configurations.
 */
@Internal(exceptDeprecated = {"ActiveConfiguration", "ReconfigurationClient"})
package io.synod.reconfig.change;

import io.synod.api.Internal;
