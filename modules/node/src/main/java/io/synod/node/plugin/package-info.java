/**
 * The messages and records of plugins: passes each message to its plugin, and keeps the records
 * across restarts.
 *
 * <p>May use {@code replication}, and no other part of the node.
 */
@Internal
package io.synod.node.plugin;

import io.synod.api.Internal;
