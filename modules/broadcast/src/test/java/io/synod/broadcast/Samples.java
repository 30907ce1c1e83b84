package io.synod.broadcast;

import io.synod.api.broadcast.Batch;
import io.synod.api.message.BroadcastMessage.NodeProgress;
import io.synod.api.model.Ballot;
import io.synod.api.model.Era;
import io.synod.api.model.InstanceId;
import io.synod.api.model.Value;
import io.synod.api.plugin.Settings;
import io.synod.api.reconfig.ConfigurationSource;
import io.synod.reconfig.log.LogReconfigPlugin;
import io.synod.testkit.fake.LayerHarness;
import java.util.List;
import java.util.stream.IntStream;

/** Ballots, values and messages for the tests of this module. */
final class Samples {
  static final Ballot MINE = new Ballot(1, LayerHarness.N1, 0);
  static final Ballot RIVAL = new Ballot(2, LayerHarness.N2, 0);

  private Samples() {}

  static ConfigurationSource configurations(LayerHarness harness) {
    return new LogReconfigPlugin().create(harness.context(Settings.DEFAULTS));
  }

  static NodeProgress progress(long decided, long retained) {
    return new NodeProgress(
        InstanceId.of(decided), InstanceId.of(retained), LayerHarness.STORE, Era.ZERO);
  }

  static Value value(int tag) {
    return Batch.encode(0, List.of(new byte[] {(byte) tag}));
  }

  static List<Value> values(int... tags) {
    return IntStream.of(tags).mapToObj(Samples::value).toList();
  }
}
