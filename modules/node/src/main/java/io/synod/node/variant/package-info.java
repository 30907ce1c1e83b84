/**
 * What the name of a variant means, for real nodes, all commands and the simulator.
 * {@link io.synod.node.variant.VariantResolver} has the rules; its caller finds and reads files.
 *
 * <p>May use the API only.
 */
@Internal
package io.synod.node.variant;

import io.synod.api.Internal;
