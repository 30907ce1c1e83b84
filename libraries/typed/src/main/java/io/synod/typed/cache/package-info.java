/**
 * Leases for caches: {@link io.synod.typed.cache.Leases} is their part of the state, and
 * {@link io.synod.typed.cache.LeaseClient} answers queries from the memory of a client.
 *
 * <p>May use {@code typed}, {@code commit} and the API.
 */
@Internal(except = {LeaseClient.class, Leases.class})
package io.synod.typed.cache;

import io.synod.api.Internal;
