/**
 * Sorted keys and values as bytes: what tables are stored in.
 *
 * <p>May use only the JDK.
 */
@Internal
package io.synod.typed.bytes;

import io.synod.api.Internal;
