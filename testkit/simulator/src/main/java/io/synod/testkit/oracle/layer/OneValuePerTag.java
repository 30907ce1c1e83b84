package io.synod.testkit.oracle.layer;

import io.synod.api.abd.Tag;
import io.synod.api.message.AbdMessage.Write;
import io.synod.api.message.Message;
import io.synod.api.model.NodeId;
import io.synod.testkit.oracle.NodeRun;
import io.synod.testkit.oracle.Observer;
import io.synod.testkit.oracle.ViolationReporter;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;

/**
 * No two writes of a register have the same tag: all requests to store a tag contain the same value
 * (Attiya, Bar-Noy, Dolev: the writer takes the first unused tag).
 */
public final class OneValuePerTag implements Observer {
  private final ViolationReporter reporter;
  private final Map<Written, Seen> seen = new HashMap<>();

  /** Reports to {@code reporter}. */
  public OneValuePerTag(ViolationReporter reporter) {
    this.reporter = reporter;
  }

  private record Written(String name, Tag tag) {}

  private record Seen(NodeRun by, byte[] value) {}

  @Override
  public void sent(NodeRun from, NodeId to, Message message) {
    if (message instanceof Write write) {
      Written written = new Written(write.name(), write.tag());
      Seen first = seen.putIfAbsent(written, new Seen(from, write.value()));
      if (first != null && !Arrays.equals(first.value, write.value())) {
        reporter.violated("OneValuePerTag",
            first.by + " sent the value with hash " + Arrays.hashCode(first.value) + " of "
                + write.name() + " under tag " + write.tag(),
            from + " sent one with hash " + Arrays.hashCode(write.value()) + " under the same tag");
      }
    }
  }
}
