package io.synod.typed;

import java.util.List;

/**
 * One replica announces the version of its release.
 *
 * @param replicas the replicas that it knows. These and those of the {@link Agreement} must all
 *     have announced a version before it becomes active
 */
record Announcement(String replica, int version, List<String> replicas) {}
