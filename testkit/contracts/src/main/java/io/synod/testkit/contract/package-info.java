/** The deprecated names of suites in {@link io.synod.testkit.contracts}. */
@Internal(exceptDeprecated = {
    "ElectionContract", "JournalContract", "QuorumContract", "SnapshotStoreContract",
    "StorageContract"
})
package io.synod.testkit.contract;

import io.synod.api.Internal;
