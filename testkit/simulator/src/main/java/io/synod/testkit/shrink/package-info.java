/** Makes a failing run smaller while it still fails, and shows what led to the failure. */
@Internal(except = {Shrinker.class, Shrunk.class})
package io.synod.testkit.shrink;

import io.synod.api.Internal;
