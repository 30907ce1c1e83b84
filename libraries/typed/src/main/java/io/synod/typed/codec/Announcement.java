package io.synod.typed.codec;

import java.util.List;

/**
 * One replica announces the version of its release.
 *
 * @param replicas the replicas that it knows. These and those of the {@code Agreement} must all
 *     have announced a version before it becomes active
 */
public record Announcement(String replica, int version, List<String> replicas) {}
