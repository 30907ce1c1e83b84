/**
 * The entry point for programs that embed a node: {@link io.synod.runtime.Synod}. This module puts
 * plugins, configuration, threads, disk and network together. The algorithms use none of them
 * directly.
 *
 * <p>Its internal parts:
 * <ul>
 * <li>{@code config} resolves the configuration, and {@code store} opens the store.
 * <li>{@code wiring} creates the parts of a node, with the bindings that {@code injection} applies.
 * <li>{@code node} runs them, and {@code master} connects to a configuration master.
 * </ul>
 *
 * <p>May use its sub-packages and the API. They never use this package.
 */
@Internal(except = {HostBuilder.class, NodeBuilder.class, Synod.class})
package io.synod.runtime;

import io.synod.api.Internal;
