package io.synod.tools.workload;

/**
 * What all clients of a run share.
 *
 * @param maxPauseMillis a client pauses for a random time below this before each request
 */
public record ClientContext(
    KeyRing keys, ClientHistory history, LoadMeter meter, int maxPauseMillis) {}
