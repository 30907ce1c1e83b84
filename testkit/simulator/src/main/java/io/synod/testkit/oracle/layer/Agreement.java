package io.synod.testkit.oracle.layer;

import io.synod.api.model.InstanceId;
import io.synod.api.model.Value;
import io.synod.testkit.oracle.LayerEvent;
import io.synod.testkit.oracle.NodeRun;
import io.synod.testkit.oracle.Oracle;
import io.synod.testkit.oracle.ViolationReporter;
import io.synod.testkit.oracle.history.BoundedHistory;

/**
 * Uniform agreement: no two processes, in any of their runs, decide or deliver different values for
 * one instance.
 */
public final class Agreement extends Oracle {
  private static final int INSTANCES = 1 << 17;

  private final BoundedHistory<Delivered> first = new BoundedHistory<>(INSTANCES);

  /** Reports to {@code reporter}. */
  public Agreement(ViolationReporter reporter) {
    super(reporter);
  }

  @Override
  public void layer(NodeRun run, LayerEvent event) {
    if (event instanceof LayerEvent.Decided decided) {
      judge(run, decided.instance(), decided.value());
    }
  }

  @Override
  public void delivered(NodeRun run, InstanceId instance, Value value) {
    judge(run, instance, value);
  }

  private void judge(NodeRun run, InstanceId instance, Value value) {
    Delivered known = first.get(instance.number());
    if (known == null) {
      first.put(instance.number(), new Delivered(run, value));
    } else if (known.value != value && !known.value.equals(value)) {
      violated(
          known.run + " decided " + known.value + " at instance " + instance,
          run + " decided " + value + " there");
    }
  }

  private record Delivered(NodeRun run, Value value) {}
}
