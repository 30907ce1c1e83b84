/**
 * The logic of the Java client, without a thread or a clock. The library and the simulator both run
 * a {@link io.synod.client.core.ClientEngine}. All its state belongs to one thread; callers and the
 * transport only add events to its queue. At hosts, each group has a {@code ClientCore} of its own
 * ({@code GroupLine}), whose connection is a channel of a shared one.
 *
 * <p>May use the API, {@code security} and {@code callbacks}. Never the runtime or the algorithms.
 */
@Internal
package io.synod.client.core;

import io.synod.api.Internal;
