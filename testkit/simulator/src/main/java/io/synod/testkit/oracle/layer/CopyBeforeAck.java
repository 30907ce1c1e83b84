package io.synod.testkit.oracle.layer;

import io.synod.api.abd.Tag;
import io.synod.api.message.AbdMessage.Write;
import io.synod.api.message.AbdMessage.WriteAck;
import io.synod.api.message.Message;
import io.synod.api.model.NodeId;
import io.synod.api.storage.DurableRecord;
import io.synod.api.storage.DurableRecord.RegisterCopy;
import io.synod.testkit.oracle.NodeRun;
import io.synod.testkit.oracle.Observer;
import io.synod.testkit.oracle.ViolationReporter;
import java.util.HashMap;
import java.util.Map;

/** A replica acknowledges a tag only if this tag, or a higher one, is on its disk. */
public final class CopyBeforeAck implements Observer {
  private final ViolationReporter reporter;
  private final Map<Copy, Tag> forced = new HashMap<>();
  private final Map<Asked, Write> asked = new HashMap<>();

  /** Reports to {@code reporter}. */
  public CopyBeforeAck(ViolationReporter reporter) {
    this.reporter = reporter;
  }

  private record Copy(NodeId replica, String name) {}

  private record Asked(NodeId replica, NodeId by, long request) {}

  @Override
  public void forced(NodeRun run, DurableRecord record) {
    if (record instanceof RegisterCopy copy) {
      forced.merge(new Copy(run.node(), copy.name()), copy.tag(), Tag::max);
    }
  }

  /** A record that survived a crash is on the disk, even if no force had confirmed it. */
  @Override
  public void recovered(NodeRun run, DurableRecord record) {
    forced(run, record);
  }

  @Override
  public void received(NodeRun to, NodeId from, Message message) {
    if (message instanceof Write write) {
      asked.put(new Asked(to.node(), from, write.request()), write);
    }
  }

  @Override
  public void sent(NodeRun from, NodeId to, Message message) {
    if (message instanceof WriteAck ack) {
      Write write = asked.remove(new Asked(from.node(), to, ack.request()));
      if (write != null) {
        check(from, write);
      }
    }
  }

  private void check(NodeRun replica, Write write) {
    Tag onDisk = forced.getOrDefault(new Copy(replica.node(), write.name()), Tag.NONE);
    if (onDisk.before(write.tag())) {
      reporter.violated("CopyBeforeAck",
          replica + " acknowledged tag " + write.tag() + " of " + write.name(),
          "the highest that it has on disk is " + onDisk);
    }
  }
}
