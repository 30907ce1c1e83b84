package io.synod.testkit.oracle.machine;

import io.synod.api.message.Labeled;
import io.synod.api.message.Message;
import io.synod.api.message.ReplicationMessage;
import io.synod.api.model.NodeId;
import io.synod.api.storage.DurableRecord;
import io.synod.replication.verify.DivergenceChecks;
import io.synod.testkit.oracle.NodeRun;
import io.synod.testkit.oracle.Oracle;
import io.synod.testkit.oracle.ViolationReporter;
import java.nio.charset.StandardCharsets;

/**
 * The replicas find no difference when they compare their results and states. If the other oracles
 * find none either, the events differ, or the logical states, or it is a false alarm.
 */
public final class NoDivergenceReported extends Oracle {
  /** Reports to {@code reporter}. */
  public NoDivergenceReported(ViolationReporter reporter) {
    super(reporter);
  }

  @Override
  public void queued(NodeRun from, NodeId to, Message message) {
    if (Labeled.contentOf(message) instanceof ReplicationMessage.RequestResults range
        && range.after().before(range.upTo())) { // a leader asks a newcomer without a range
      violated(from + " has applied the instances " + range.after().next() + " to " + range.upTo(),
          "it finds that " + to + " had other results, rejections or events there");
    }
  }

  @Override
  public void persisted(NodeRun run, DurableRecord record) {
    if (record instanceof DurableRecord.PluginRecord stored
        && stored.plugin().equals(DivergenceChecks.RECORDS)) {
      stored.value().ifPresent(text -> violated(run + " has compared the logical states",
          new String(text, StandardCharsets.UTF_8)));
    }
  }
}
