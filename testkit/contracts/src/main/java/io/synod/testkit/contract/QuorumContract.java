package io.synod.testkit.contract;

/**
 * The tests of a quorum system.
 *
 * @deprecated Use {@link io.synod.testkit.contracts.QuorumContract}.
 */
@Deprecated
public abstract class QuorumContract extends io.synod.testkit.contracts.QuorumContract {}
