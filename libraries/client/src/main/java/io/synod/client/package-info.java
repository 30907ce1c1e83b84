/**
 * The Java client: sessions, commands that take effect exactly once, and reads, through any node.
 *
 * <p>{@link io.synod.client.SynodClient} is the entry point. All state of a client belongs to one
 * thread; callers and the transport only add events to its queue. The logic of that thread is in
 * {@code ClientCore}, without threads or time, so that tests control both. At hosts, each group
 * has a core of its own ({@code GroupLine}), whose connection is a channel of a shared one.
 *
 * <p>May use the API, {@code codec}, {@code security} and {@code callbacks}; transports are
 * plugins. Never the runtime or the algorithms.
 */
@Internal(except = {ClientSettings.class, SynodClient.class, SynodClientBuilder.class})
package io.synod.client;

import io.synod.api.Internal;
