/**
 * The serializer of typed states. Every byte that it writes is promised, and it takes no further
 * class of collections. Its operations are:
 *
 * <ul>
 *   <li>encode and decode: {@link Codec} for requests, results and events, which {@link Codecs}
 *       lends for a {@link Schema}, and {@link TableCodec} for the entries of tables
 *   <li>capture and restore: {@link SnapshotWriter}, {@link SnapshotReader}, {@link InitialCopy}
 *   <li>hash: {@link ComparedState} and {@link InitialState}
 * </ul>
 *
 * <p>May use the API, Kryo and {@code bytes}. Of {@code typed} only {@code Warnings}, and the types
 * and annotations with which records are declared.
 */
@Internal
package io.synod.typed.codec;

import io.synod.api.Internal;
