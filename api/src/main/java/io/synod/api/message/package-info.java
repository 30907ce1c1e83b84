/**
 * All messages between processes: one sealed family of records per layer.
 *
 * <p>May use {@code model}, and the values that messages carry, such as the outcomes of
 * {@code replication} and {@code membership}. Never the interface of a layer.
 */
@Internal(except = {
    AbdMessage.class, BroadcastMessage.class, ClientMessage.class, ElectionMessage.class,
    HostMessage.class, Labeled.class, LinkMessage.class, Message.class, PluginMessage.class,
    ReconfigMessage.class, RegisterMessage.class, ReplicationMessage.class, StoreCheckMessage.class
})
package io.synod.api.message;

import io.synod.api.Internal;
