/**
 * What commands and reads cost under a checked configuration.
 *
 * <p>May use {@code config} and the algorithms. Never threads, sockets or files.
 */
@Internal
package io.synod.runtime.config.cost;

import io.synod.api.Internal;
