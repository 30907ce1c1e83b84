package io.synod.api.storage;

import io.synod.api.MayGrow;
import io.synod.api.model.InstanceId;

/**
 * A complete snapshot. It contains all instances ≤ {@code last}; {@code length} is in bytes. Later
 * releases may add components.
 */
@MayGrow
public record SnapshotInfo(InstanceId last, long length) {}
