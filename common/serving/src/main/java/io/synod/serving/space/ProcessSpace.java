package io.synod.serving.space;

import io.synod.api.membership.DiskState;
import io.synod.node.peers.OwnSpace;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/** Tells the core of a node how its disk and its heap are. */
public record ProcessSpace(Capacity capacity, BooleanSupplier isDiskSlow) implements OwnSpace {
  @Override
  public DiskState disk() {
    if (capacity.disk().isFull()) {
      return DiskState.FULL;
    }
    return isDiskSlow.getAsBoolean() ? DiskState.SLOW : DiskState.GOOD;
  }

  @Override
  public Optional<String> fullHeap() {
    return capacity.fullHeap();
  }

  @Override
  public boolean hasRoomForForwarded() {
    return capacity.queues().take(0);
  }

  @Override
  public void refusedByCluster(Optional<String> why) {
    capacity.disk().refusedByCluster(why);
  }

  @Override
  public boolean takeForLog(long bytes, boolean isAfterGap) {
    return capacity.disk().takeForLog(bytes, isAfterGap);
  }

  @Override
  public boolean takeFromReserve(long bytes) {
    return capacity.disk().takeFromReserve(bytes);
  }
}
