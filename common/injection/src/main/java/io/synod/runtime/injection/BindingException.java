package io.synod.runtime.injection;

import java.util.List;

/** The bindings or plugins of an application cannot be used. */
public final class BindingException extends IllegalArgumentException {
  private static final long serialVersionUID = 1L;

  private final String[] errors;

  BindingException(List<String> errors) {
    super(String.join(System.lineSeparator(), errors));
    this.errors = errors.toArray(String[]::new);
  }

  /** All errors, each as one sentence. */
  public List<String> errors() {
    return List.of(errors);
  }
}
