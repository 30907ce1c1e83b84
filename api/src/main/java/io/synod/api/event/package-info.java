/**
 * What the layers of a node report to the layers above them. Calls go down, events go up: a layer
 * does not know who handles its events. {@link io.synod.api.event.LayerEventQueue} passes them on.
 *
 * <p>May use {@code model}, and the results of {@code register}.
 */
package io.synod.api.event;
