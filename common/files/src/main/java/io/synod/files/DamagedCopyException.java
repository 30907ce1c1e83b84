package io.synod.files;

import java.io.IOException;

/** What a peer or a backup has delivered is wrong. The node's own store is not affected. */
public final class DamagedCopyException extends IOException {
  private static final long serialVersionUID = 1L;

  DamagedCopyException(String message) {
    super(message);
  }
}
