/**
 * The members of the cluster and their changes while the service runs: the request of an operator
 * or an embedding program, the plan of the change, and its result.
 *
 * <p>May use {@code model}, the names in {@code plugin}, and the addresses of {@code transport}.
 */
@Internal(except = {
    Cancellation.class, Change.class, ChangeOutcome.class, ChangePlan.class, DiskState.class,
    MemberGoal.class, MemberSetup.class, Membership.class, MembershipStatus.class, Seat.class
}, exceptDeprecated = {
    "Plan"
})
package io.synod.api.membership;

import io.synod.api.Internal;
