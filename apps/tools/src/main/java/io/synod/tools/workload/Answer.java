package io.synod.tools.workload;

/** What a client knows about a request after it has waited for the answer. */
public sealed interface Answer {
  /**
   * The request took effect once.
   *
   * @param value text, a number, a list of such values, or null
   */
  record Done(Object value) implements Answer {}

  /** The request did not take effect and never will. */
  record Rejected(String reason) implements Answer {}

  /** The request may have taken effect, or may do so later. */
  record Unknown(String reason) implements Answer {}
}
