/**
 * One journal for all replicas of a host, and its garbage collection. {@code SharedJournal} is the
 * entry; a driver gives it two journals, and runs its {@code Step}s.
 *
 * <p>May use the API only.
 */
@Internal
package io.synod.host.journal;

import io.synod.api.Internal;
