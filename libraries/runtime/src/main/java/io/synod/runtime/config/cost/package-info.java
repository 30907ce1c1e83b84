/** What a command costs under a checked configuration. Uses the package {@code config}. */
@Internal
package io.synod.runtime.config.cost;

import io.synod.api.Internal;
