package io.synod.client.core;

import io.synod.api.plugin.Settings;

/** The settings as the client's thread uses them; times in nanoseconds. */
record ClientLimits(
    long request, long attempt, long connect, long ping, long silence, long backoffMin,
    long backoffMax, long batchBytes, boolean learnMembers) {
  static ClientLimits of(Settings settings) {
    return new ClientLimits(
        settings.nanos(CoreSettings.REQUEST_TIMEOUT),
        settings.nanos(CoreSettings.ATTEMPT_TIMEOUT),
        settings.nanos(CoreSettings.CONNECT_TIMEOUT),
        settings.nanos(CoreSettings.PING_INTERVAL),
        settings.nanos(CoreSettings.SILENCE_TIMEOUT),
        settings.nanos(CoreSettings.BACKOFF_MIN),
        settings.nanos(CoreSettings.BACKOFF_MAX),
        settings.get(CoreSettings.BATCH_BYTES),
        settings.get(CoreSettings.LEARN_MEMBERS));
  }

  /** The longest time for which the client stays at a node that lives but makes no progress. */
  long longest() {
    return Math.max(request, silence);
  }
}
