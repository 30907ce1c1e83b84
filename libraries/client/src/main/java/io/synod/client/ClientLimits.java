package io.synod.client;

import io.synod.api.plugin.Settings;

/** The settings as the client's thread uses them; times in nanoseconds. */
record ClientLimits(
    long request, long attempt, long connect, long ping, long silence, long backoffMin,
    long backoffMax, long batchBytes, boolean learnMembers) {
  static ClientLimits of(Settings settings) {
    return new ClientLimits(
        settings.nanos(ClientSettings.REQUEST_TIMEOUT),
        settings.nanos(ClientSettings.ATTEMPT_TIMEOUT),
        settings.nanos(ClientSettings.CONNECT_TIMEOUT),
        settings.nanos(ClientSettings.PING_INTERVAL),
        settings.nanos(ClientSettings.SILENCE_TIMEOUT),
        settings.nanos(ClientSettings.BACKOFF_MIN),
        settings.nanos(ClientSettings.BACKOFF_MAX),
        settings.get(ClientSettings.BATCH_BYTES),
        settings.get(ClientSettings.LEARN_MEMBERS));
  }

  /** The longest time for which the client stays at a node that lives but makes no progress. */
  long longest() {
    return Math.max(request, silence);
  }
}
