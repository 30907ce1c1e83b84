package io.synod.testkit.simulator.passive;

import io.synod.api.passive.MergedBlocks;
import io.synod.passive.sharedstorage.LockTimings;
import java.util.function.UnaryOperator;

/**
 * The rules that a node breaks at passive acceptors; none, unless a mutant is active.
 *
 * @param views changes what the node reads
 * @param readsFirst whether the node reads before it writes
 * @param times changes the timings that it assumes for the lease for writing
 */
public record PassiveAcceptorMutation(
    UnaryOperator<MergedBlocks> views, boolean readsFirst, UnaryOperator<LockTimings> times) {
  public static final PassiveAcceptorMutation NONE =
      new PassiveAcceptorMutation(UnaryOperator.identity(), false, UnaryOperator.identity());
}
