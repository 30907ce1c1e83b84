/**
 * Finds settings that are valid alone, but cannot or should not be used together. It also warns of
 * values whose writer probably meant something else.
 *
 * <p>May use {@code config} and {@code text}, {@code security}, and the algorithms for their keys.
 * Never {@code file}.
 */
@Internal
package io.synod.runtime.config.check;

import io.synod.api.Internal;
