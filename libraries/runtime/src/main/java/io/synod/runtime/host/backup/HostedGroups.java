package io.synod.runtime.host.backup;

import io.synod.api.replication.StateComparison;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;

/** What a host can do with any group of its cluster, also one of which it has no replica. */
public interface HostedGroups extends ClusterGroups {
  /** As {@code Node.backup}. The caller closes the stream. */
  InputStream backup(String group) throws IOException;

  /** As {@code Node.verify}. */
  StateComparison verify(String group) throws IOException;

  @Override
  default void save(String group, OutputStream to) throws IOException {
    try (InputStream content = backup(group)) {
      content.transferTo(to);
    }
  }
}
