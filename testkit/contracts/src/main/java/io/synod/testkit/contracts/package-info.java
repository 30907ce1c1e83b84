/**
 * Test suites that every plugin of a slot must pass, as abstract JUnit 5 classes. The tests of a
 * plugin extend them and provide the plugin.
 *
 * <p>May use JUnit and AssertJ, the simulator, the algorithms, {@code codec}, {@code files} and
 * {@code security}. Never a storage or a transport: a suite knows only the interface of its slot.
 */
@Internal(except = {
    AcceptorContract.class, BroadcastContract.class, ClientTransportContract.class,
    ConditionalStoreContract.class, ConfigurationSourceContract.class, ConsensusContract.class,
    DiskStateMachineContract.class,
    ElectionContract.class, FramedTransportContract.class, JournalContract.class,
    PassiveAcceptorStoreContract.class, PassiveFixture.class, PluginContract.class,
    QuorumContract.class, RegisterContract.class, SnapshotStoreContract.class,
    StorageContract.class, StorageFixture.class, TransportContract.class, TransportNode.class
})
package io.synod.testkit.contracts;

import io.synod.api.Internal;
