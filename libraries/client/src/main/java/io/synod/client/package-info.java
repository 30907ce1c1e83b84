/**
 * The Java client: sessions, commands that take effect exactly once, and reads, through any node.
 *
 * <p>{@link io.synod.client.SynodClient} is the entry point. It gives the logic in
 * {@code client.core} a thread, the time and a transport.
 *
 * <p>May use the API, {@code client.core}, {@code codec}, {@code security} and {@code callbacks};
 * transports are plugins. Never the runtime or the algorithms.
 */
@Internal(except = {ClientSettings.class, SynodClient.class, SynodClientBuilder.class})
package io.synod.client;

import io.synod.api.Internal;
