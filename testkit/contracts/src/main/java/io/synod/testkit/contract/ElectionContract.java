package io.synod.testkit.contract;

/**
 * The tests of an election.
 *
 * @deprecated Use {@link io.synod.testkit.contracts.ElectionContract}.
 */
@Deprecated
public abstract class ElectionContract extends io.synod.testkit.contracts.ElectionContract {}
