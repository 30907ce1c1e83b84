/**
 * Everything that an algorithm needs from its environment: journal, messages, timers, clocks,
 * snapshots. The runtime implements it once, and the simulator once.
 *
 * <p>May use {@code model}, {@code message} and {@code storage}. Never a layer.
 */
@Internal(except = {
    AppliedValue.class, Clock.class, Effects.class, EventLog.class, Links.class, LogArchive.class,
    MessageHandler.class, PluginMessages.class, PluginRecords.class, PluginServices.class,
    Snapshots.class, Timers.class
}, exceptDeprecated = {
    "Events"
})
package io.synod.api.effect;

import io.synod.api.Internal;
