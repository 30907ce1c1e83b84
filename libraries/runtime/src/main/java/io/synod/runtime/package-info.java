/**
 * The entry point for programs that embed a node: {@link io.synod.runtime.Synod}. This module puts
 * plugins, configuration, threads, disk and network together. The algorithms use none of them
 * directly.
 */
@Internal(except = {NodeBuilder.class, Synod.class})
package io.synod.runtime;

import io.synod.api.Internal;
