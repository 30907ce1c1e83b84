/**
 * Runs callbacks of the user for nodes and clients, so that no callback can harm the others: an
 * exception ends one callback only, and a callback that does not return is logged, while another
 * thread runs the others.
 *
 * <p>May use {@code security}, for the log. Never a node or a client.
 */
@Internal
package io.synod.callbacks;

import io.synod.api.Internal;
