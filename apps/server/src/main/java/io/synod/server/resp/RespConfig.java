package io.synod.server.resp;

import io.synod.api.plugin.Settings;
import io.synod.replication.limits.ReplicationSettings;
import io.synod.server.ServerSettings;
import java.nio.charset.StandardCharsets;

/**
 * The limits of the Redis port.
 *
 * @param maxRequest bytes of one request
 * @param maxCommand bytes of the commands that may go to the node together
 * @param maxMemory bytes that all connections may use
 */
record RespConfig(
    int threads, int maxConnections, long maxRequest, long maxCommand, int maxOutstanding,
    long maxOutput, long maxMemory, long timeoutNanos, long stallNanos, long idleNanos,
    byte[] password) {
  /** The bytes of a batch besides its commands. */
  private static final int AROUND_COMMANDS = 32;
  private static final int PART_OF_HEAP = 8;
  /**
   * The memory must hold this many of the largest requests, so that such a request can always be
   * read and answered.
   */
  private static final int REQUESTS_IN_MEMORY = 4;

  static RespConfig of(Settings settings) {
    long memory = settings.get(ServerSettings.RESP_MAX_MEMORY);
    long request = settings.get(ServerSettings.RESP_MAX_REQUEST);
    return new RespConfig(
        settings.get(ServerSettings.RESP_THREADS),
        settings.get(ServerSettings.RESP_MAX_CONNECTIONS),
        request,
        settings.get(ReplicationSettings.MAX_COMMAND) - AROUND_COMMANDS,
        settings.get(ServerSettings.RESP_MAX_OUTSTANDING),
        settings.get(ServerSettings.RESP_MAX_OUTPUT),
        Math.max(REQUESTS_IN_MEMORY * request,
            memory > 0 ? memory : Runtime.getRuntime().maxMemory() / PART_OF_HEAP),
        settings.nanos(ServerSettings.RESP_TIMEOUT),
        settings.nanos(ServerSettings.RESP_STALL_TIMEOUT),
        settings.nanos(ServerSettings.RESP_IDLE_TIMEOUT),
        settings.get(ServerSettings.RESP_PASSWORD).getBytes(StandardCharsets.UTF_8));
  }
}
