/**
 * Makes a failing run smaller while it still fails, and shows what led to the failure.
 *
 * <p>May use the simulator, {@code oracle} and {@code trace}.
 */
@Internal(except = {Shrinker.class, Shrunk.class})
package io.synod.testkit.shrink;

import io.synod.api.Internal;
