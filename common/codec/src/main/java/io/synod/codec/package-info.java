/**
 * The encoding of messages and journal records: Kryo with registered types only. The code for every
 * field is written by hand; {@link io.synod.codec.WireIds} lists all type numbers.
 *
 * <p>May use the API and Kryo only.
 */
@Internal
package io.synod.codec;

import io.synod.api.Internal;
