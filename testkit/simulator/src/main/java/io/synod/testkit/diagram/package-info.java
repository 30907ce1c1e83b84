/**
 * Space-time diagrams of simulated runs. {@code diagram.js} draws them, in the browser for HTML
 * files and here for SVG files; {@code messages.json} says how each type of message is shown.
 *
 * <p>May use {@code trace}, the simulator, and {@code io.synod.figures} for the source of the
 * figures.
 */
@Internal
package io.synod.testkit.diagram;

import io.synod.api.Internal;
