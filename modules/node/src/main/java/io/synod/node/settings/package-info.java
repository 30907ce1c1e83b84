/**
 * Compares the settings of a node with its store, its peers and the log. It refuses a start or
 * warns where a difference could do harm.
 *
 * <p>May use {@code finding}, {@code peers}, {@code leader} and {@code store}, {@code replication}
 * and {@code reconfig}. Never {@code status}.
 */
@Internal
package io.synod.node.settings;

import io.synod.api.Internal;
