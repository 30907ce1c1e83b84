/**
 * The threads that write, copy and hash the state and the log files, away from the loop.
 *
 * <p>May use {@code loop} and {@code monitor}, {@code store}, {@code files}, {@code callbacks},
 * {@code serving}, the log of {@code wiring}, and the algorithms. Never {@code io}, or the classes
 * that start a node.
 */
@Internal
package io.synod.runtime.node.snapshot;

import io.synod.api.Internal;
