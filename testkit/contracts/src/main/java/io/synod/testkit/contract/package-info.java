/**
 * The deprecated names of suites in {@link io.synod.testkit.contracts}.
 *
 * <p>May use {@code contracts} only. Nothing new belongs here.
 */
@Internal(exceptDeprecated = {
    "ElectionContract", "JournalContract", "QuorumContract", "SnapshotStoreContract",
    "StorageContract"
})
package io.synod.testkit.contract;

import io.synod.api.Internal;
