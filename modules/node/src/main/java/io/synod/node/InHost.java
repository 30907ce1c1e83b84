package io.synod.node;

import io.synod.replication.verify.ComparisonBudget;

/**
 * What a host gives a node that is one of its replicas. A node has it from its creation, or never.
 *
 * @param level that of the cluster when the replica starts
 * @param comparisons the time in which all replicas of the host compare their states
 * @param host vouches for peers, and tells the node to sleep and to wake
 */
public record InHost(int level, ComparisonBudget comparisons, Activity.Host host) {}
