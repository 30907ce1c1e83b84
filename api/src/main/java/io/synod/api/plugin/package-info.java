/**
 * The options (plugins) of a node: how they are found, described, configured and created.
 *
 * <p>May use the interfaces of all slots, and what they need. Never {@code node}.
 */
@Internal(except = {
    Authentication.class, TransportKeys.class,
    FixedLimit.class, ForwardingPlugin.class, InstalledPlugins.class, KeyScope.class,
    NodeContext.class, Plugin.class, Plugins.class, ProtocolStack.class, Quorums.class,
    RenamedKeys.class, Setting.class, Settings.class, Slot.class, VariantNames.class
}, exceptDeprecated = {
    "LayerContext"
})
package io.synod.api.plugin;

import io.synod.api.Internal;
