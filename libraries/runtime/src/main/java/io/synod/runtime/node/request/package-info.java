/**
 * The requests of the embedding program, from the call to the completion of its future.
 * {@code CallerFutures} is where a result reaches the caller.
 *
 * <p>May use {@code loop} and {@code monitor}, {@code callbacks}, and the algorithms. Never the
 * classes that start a node.
 */
@Internal
package io.synod.runtime.node.request;

import io.synod.api.Internal;
