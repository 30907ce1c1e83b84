package io.synod.admin;

import io.synod.api.membership.MembershipStatus;
import io.synod.api.node.Health;
import io.synod.api.node.NodeStatus;
import java.util.Map;

/** The cluster as one node sees it, with the answers to {@code /status} and {@code /members}. */
record ClusterView(
    NodeStatus node, MembershipStatus known, Health health, Map<String, Object> status,
    Map<String, Object> members) {}
