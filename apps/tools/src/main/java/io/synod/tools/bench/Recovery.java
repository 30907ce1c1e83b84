package io.synod.tools.bench;

/**
 * The restart of a node from its files, and the replacement of a killed leader.
 *
 * @param commands how many commands the restarted node had to replay
 * @param replayMillis until its state had all of them again
 * @param failoverMillis from the kill of the leader until another node answered the first command
 *     submitted after it
 */
record Recovery(long commands, long replayMillis, long failoverMillis) {
  long commandsPerSecond() {
    return replayMillis == 0 ? 0 : commands * 1_000 / replayMillis;
  }
}
