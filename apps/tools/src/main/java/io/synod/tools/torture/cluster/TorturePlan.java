package io.synod.tools.torture.cluster;

import io.synod.commands.site.SiteLayout;
import java.time.Duration;
import java.util.Optional;

/**
 * What a run does.
 *
 * @param nodes how many members the cluster has; it has one server more
 * @param clients how many clients send requests
 * @param time how long faults are injected; longer if not each was injected yet
 * @param timeLimit how long the service may need after a fault; afterwards this is a finding
 * @param seed determines the faults and the requests, but not the timing
 * @param earlier the class path of an earlier release with which all servers start
 * @param sites of the members; the further server is in the first one
 */
public record TorturePlan(Subject subject, int nodes, int clients, Duration time,
    RecoveryTimeout timeLimit, long seed, Optional<String> earlier, SiteLayout sites) {}
