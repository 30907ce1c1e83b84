package io.synod.reconfig.change;

import io.synod.api.membership.MembershipStatus;
import io.synod.api.model.InstanceId;

/**
 * The data from which the plan of a change is computed.
 *
 * @param decided the last decided instance that this node knows
 * @param retained the first instance whose decision is still in memory; a node that needs
 *     earlier ones receives the snapshot
 * @param snapshot the last instance of the newest snapshot, or 0
 * @param snapshotBytes its length
 * @param logBytes size of the decisions since then
 */
public record PlanInput(
    MembershipStatus status, InstanceId decided, InstanceId retained, InstanceId snapshot,
    long snapshotBytes, long logBytes, int logFormat) {}
