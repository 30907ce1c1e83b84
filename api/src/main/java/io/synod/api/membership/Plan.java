package io.synod.api.membership;

import io.synod.api.model.Configuration;
import io.synod.api.model.Era;
import io.synod.api.model.NodeId;
import java.util.List;

/**
 * Shows what a change would do. {@link ChangePlan} implements this interface and explains its
 * methods.
 *
 * @deprecated Use {@link ChangePlan}.
 */
@Deprecated
public interface Plan {
  Era expected();

  Strength before();

  Strength during();

  Strength after();

  List<? extends Copy> copies();

  List<String> refusals();

  List<String> warnings();

  /**
   * The failures that a configuration tolerates.
   *
   * @deprecated Use {@link ChangePlan.FaultTolerance}.
   */
  @Deprecated
  interface Strength {
    Configuration configuration();

    int tolerates();

    List<NodeId> silent();

    List<NodeId> smallestLoss();
  }

  /**
   * What a new member must fetch.
   *
   * @deprecated Use {@link ChangePlan.SnapshotTransfer}.
   */
  @Deprecated
  interface Copy {
    NodeId to();

    long bytes();

    long instances();
  }
}
