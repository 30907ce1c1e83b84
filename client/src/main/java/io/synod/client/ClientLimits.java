package io.synod.client;

import io.synod.api.plugin.Settings;

/** The settings as the client's thread uses them; times in nanoseconds. */
record ClientLimits(
    long attempt, long connect, long ping, long silence, long backoffMin, long backoffMax,
    long batchBytes) {
  static ClientLimits of(Settings settings) {
    return new ClientLimits(
        settings.nanos(ClientSettings.ATTEMPT_TIMEOUT),
        settings.nanos(ClientSettings.CONNECT_TIMEOUT),
        settings.nanos(ClientSettings.PING_INTERVAL),
        settings.nanos(ClientSettings.SILENCE_TIMEOUT),
        settings.nanos(ClientSettings.BACKOFF_MIN),
        settings.nanos(ClientSettings.BACKOFF_MAX),
        settings.get(ClientSettings.BATCH_BYTES));
  }
}
