package io.synod.tools.workload;

import java.util.List;

/** A connection of one client to the key-value service. Blocks; for one thread. */
public interface Session extends AutoCloseable {
  /** Sends a command, such as {@code GET key}. */
  Answer call(String... command);

  /** Sends several commands that take effect together; the answer is the list of their answers. */
  Answer transaction(List<String[]> commands);

  @Override
  void close();
}
