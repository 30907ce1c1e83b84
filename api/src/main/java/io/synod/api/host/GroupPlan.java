package io.synod.api.host;

import io.synod.api.MayGrow;
import io.synod.api.model.NodeId;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * What a {@link HostChange.Configure} would do to one group.
 *
 * <p>Later releases may add components.
 *
 * @param moves a copy that is made again, as for another role, has the same host twice
 * @param restarts the hosts whose replica would restart, in this order
 * @param warnings a sentence for each consequence that may not be wanted
 */
@MayGrow
public record GroupPlan(String group, Setup before, Setup after, List<CopyMove> moves,
    List<NodeId> restarts, List<String> warnings) {
  /** Copies the lists. */
  public GroupPlan {
    moves = List.copyOf(moves);
    restarts = List.copyOf(restarts);
    warnings = List.copyOf(warnings);
  }

  /**
   * What a group runs. Later releases may add components.
   *
   * @param keys as in {@link GroupStatus#keys}
   * @param tolerates how many members may fail besides those whose host is down; -1 if too many are
   */
  @MayGrow
  public record Setup(String variant, Map<String, String> keys, int copies, int tolerates) {
    /** Copies the keys, in their order. */
    public Setup {
      keys = Collections.unmodifiableMap(new TreeMap<>(keys));
    }
  }
}
