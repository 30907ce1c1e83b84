/**
 * What may be written and sent. {@link io.synod.api.format.Feature} is the table of levels, and
 * {@link io.synod.api.format.Formats} answers for one node.
 *
 * <p>May use {@code model} and {@code plugin}. It is in the API because nodes, hosts and typed
 * states all need it.
 */
@Internal
package io.synod.api.format;

import io.synod.api.Internal;
