/**
 * The threads that write, copy and hash the state, away from the loop.
 *
 * <p>May use {@code loop} and {@code monitor}, {@code callbacks}, and the algorithms. Never
 * {@code io}, or the classes that start a node.
 */
@Internal
package io.synod.runtime.node.snapshot;

import io.synod.api.Internal;
