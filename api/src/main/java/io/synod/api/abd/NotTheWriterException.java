package io.synod.api.abd;

import io.synod.api.model.NodeId;

/** A node was asked to write, but another node is the only writer; nothing was written. */
@SuppressWarnings("deprecation") // Programs of a82f4a2 use the old type.
public final class NotTheWriterException extends io.synod.api.memory.NotTheWriterException {
  private static final long serialVersionUID = 1L;

  /** Names the register, the writer and the node that was asked. */
  public NotTheWriterException(String register, NodeId writer, NodeId asked) {
    super(register, writer, asked);
  }
}
