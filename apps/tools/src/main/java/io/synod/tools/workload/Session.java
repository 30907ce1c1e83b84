package io.synod.tools.workload;

import java.util.List;

/** A connection to the key-value service. Blocks. One with Redis is for a single thread. */
public interface Session extends AutoCloseable {
  /** Sends a command, such as {@code GET key}. */
  Answer call(String... command);

  /** Sends several commands that take effect together; the answer is the list of their answers. */
  Answer transaction(List<String[]> commands);

  @Override
  void close();
}
