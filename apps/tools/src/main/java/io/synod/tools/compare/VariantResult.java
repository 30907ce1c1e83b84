package io.synod.tools.compare;

import io.synod.runtime.config.cost.CommandCosts;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * One variant in a comparison.
 *
 * @param costs what follows from the configuration
 * @param throughput commands per second under load
 * @param p50Micros the median latency of a single client
 * @param followerPauseMillis the longest time without an answer after a member has failed that does
 *     not lead
 * @param leaderPauseMillis the same for the leader
 */
record VariantResult(
    String variant, CommandCosts costs, int tolerates, double throughput, double p50Micros,
    long followerPauseMillis, long leaderPauseMillis) {
  Map<String, Object> fields() {
    Map<String, Object> fields = new LinkedHashMap<>();
    fields.put("variant", variant);
    fields.put("messageDelays", costs.messageDelays());
    fields.put("forcedLogs", costs.forcedLogs());
    fields.put("messages", costs.messages());
    fields.put("accesses", costs.accesses());
    fields.put("tolerates", tolerates);
    fields.put("throughput", Math.round(throughput));
    fields.put("p50Micros", Math.round(p50Micros));
    fields.put("followerPauseMillis", followerPauseMillis);
    fields.put("leaderPauseMillis", leaderPauseMillis);
    return fields;
  }
}
