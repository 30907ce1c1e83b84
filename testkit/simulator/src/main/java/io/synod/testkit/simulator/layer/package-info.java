/** Wrappers around the layers of a node, which alter them or report to the oracles. */
@Internal
package io.synod.testkit.simulator.layer;

import io.synod.api.Internal;
