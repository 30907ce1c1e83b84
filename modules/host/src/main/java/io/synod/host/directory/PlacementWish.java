package io.synod.host.directory;

import io.synod.api.format.Feature;
import io.synod.api.host.GroupPlacement;
import io.synod.api.model.NodeId;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.List;

/**
 * Where an application or an operator wants a group, as a backup keeps it.
 *
 * @param hosts by position; empty unless somebody has chosen them
 */
public record PlacementWish(GroupPlacement placement, List<NodeId> hosts) {
  public static final PlacementWish NONE = new PlacementWish(GroupPlacement.AUTOMATIC, List.of());

  public PlacementWish {
    hosts = List.copyOf(hosts);
  }

  /**
   * The wish of {@code group}. It names pinned hosts only if {@code level} allows that, so that an
   * earlier release can read the backup.
   */
  public static PlacementWish of(GroupEntry group, int level) {
    Layout layout = group.layout();
    boolean isNamed = layout.placement() == GroupPlacement.MANUAL
        || layout.placement() == GroupPlacement.AUTOMATIC && layout.pinned()
        && Feature.GROUP_PLACEMENT.isIn(level);
    return new PlacementWish(layout.placement(), isNamed ? layout.hosts() : List.of());
  }

  public void writeTo(DataOutputStream out) throws IOException {
    Wire.placement(placement, out);
    Wire.addedList(hosts, Wire::name, out);
  }

  public static PlacementWish readFrom(DataInputStream in) throws IOException {
    return new PlacementWish(Wire.placement(in), Wire.addedList(in, Wire::name));
  }
}
