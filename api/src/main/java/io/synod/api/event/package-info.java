/**
 * What the layers of a node report to the layers above them. Calls go down, events go up: a layer
 * does not know who handles its events. {@link io.synod.api.event.LayerEventQueue} passes them on.
 *
 * <p>May use {@code model}, and the results of {@code register}.
 */
@Internal(except = {
    AcceptorEvent.class, AcceptorsNeeded.class, BroadcastEvent.class, ConfigurationActivated.class,
    ConsensusEvent.class, LayerEventQueue.class, RegisterEvent.class
})
package io.synod.api.event;

import io.synod.api.Internal;
