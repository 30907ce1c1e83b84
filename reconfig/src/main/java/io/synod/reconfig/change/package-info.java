/**
 * Changes of the members, from the request to the new configuration. A request goes from {@link
 * io.synod.reconfig.change.ReconfigurationClient} at any node to {@link
 * io.synod.reconfig.change.ReconfigurationServer} at the leader. {@link
 * io.synod.reconfig.change.ReconfigurationCoordinator} carries the change out, and {@link
 * io.synod.reconfig.change.ActiveConfiguration} keeps each node informed.
 */
@Internal(except = {ActiveConfiguration.class, ReconfigurationClient.class})
package io.synod.reconfig.change;

import io.synod.api.Internal;
