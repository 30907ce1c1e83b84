/** Keys and values as people write them, and as messages show them. */
@Internal
package io.synod.runtime.config.text;

import io.synod.api.Internal;
