/**
 * Makes Java resolve the module {@code io.synod} whenever it is on the module path.
 *
 * <p>May use the API.
 */
@Internal
package io.synod.anchor;

import io.synod.api.Internal;
