package io.synod.testkit.simulator.layer;

import io.synod.api.broadcast.ForwardingBroadcast;
import io.synod.api.broadcast.TotalOrderBroadcast;
import io.synod.api.event.BroadcastEvent;
import io.synod.api.event.BroadcastEvent.Delivered;
import io.synod.api.event.BroadcastEvent.SnapshotInstalled;
import io.synod.api.model.InstanceId;
import io.synod.api.storage.SnapshotInfo;
import io.synod.testkit.simulator.NodeInputs;
import java.util.function.Consumer;

/** Reports every delivery to the oracles, and forwards all calls. */
public final class ObservedBroadcast extends ForwardingBroadcast {
  private final NodeInputs world;
  private boolean begun;

  public ObservedBroadcast(TotalOrderBroadcast inner, NodeInputs world) {
    super(inner);
    this.world = world;
  }

  @Override
  public void onEvent(Consumer<BroadcastEvent> receiver) {
    inner.onEvent(event -> {
      if (event instanceof Delivered e) {
        // A journal that does not fit into memory is delivered before the start.
        begin(world.snapshots().newest().map(SnapshotInfo::last).orElse(InstanceId.NONE));
        world.observer().delivered(world.run(), e.instance(), e.value());
      } else if (event instanceof SnapshotInstalled e) {
        world.observer().installed(world.run(), e.last());
      }
      receiver.accept(event);
    });
  }

  @Override
  public void start(InstanceId snapshot) {
    begin(snapshot);
    inner.start(snapshot);
  }

  private void begin(InstanceId snapshot) {
    if (!begun) {
      begun = true;
      world.observer().restored(world.run(), snapshot);
    }
  }
}
