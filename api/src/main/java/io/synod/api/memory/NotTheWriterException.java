package io.synod.api.memory;

import io.synod.api.model.NodeId;

/**
 * A node was asked to write, but another node is the only writer; nothing was written.
 *
 * @deprecated Use its subclass {@link io.synod.api.abd.NotTheWriterException}, which nodes throw.
 */
@Deprecated
public class NotTheWriterException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  /** Names the register, the writer and the node that was asked. */
  public NotTheWriterException(String register, NodeId writer, NodeId asked) {
    super("register '" + register + "' is written at " + writer + " only (synod.abd.writer), but"
        + " the write was sent to " + asked + "; send it to " + writer);
  }
}
