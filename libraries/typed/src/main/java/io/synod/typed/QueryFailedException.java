package io.synod.typed;

/** A query has no answer. It had no effect. */
public final class QueryFailedException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  private final boolean temporary;

  QueryFailedException(boolean temporary, String message) {
    super(message);
    this.temporary = temporary;
  }

  /** Whether the same query may succeed later or at another node. */
  public boolean isTemporary() {
    return temporary;
  }
}
