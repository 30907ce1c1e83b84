/** Finds settings that are valid alone, but cannot or should not be used together. */
@Internal
package io.synod.runtime.config.check;

import io.synod.api.Internal;
