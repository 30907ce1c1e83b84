/**
 * Tells the listeners of the embedding program what has changed. It compares the state of the node
 * after each turn of the loop.
 *
 * <p>May use {@code callbacks} and the algorithms, and no other part of a running node.
 */
@Internal
package io.synod.runtime.node.listener;

import io.synod.api.Internal;
