package io.synod.runtime.config;

import java.util.List;

/**
 * A configuration that cannot be used.
 *
 * @deprecated Use its subclass {@link InvalidConfigurationException}, which Synod throws.
 */
@Deprecated
public class BadConfiguration extends Exception {
  private static final long serialVersionUID = 1L;

  private final transient List<String> errors;

  /** Needs at least one error. */
  public BadConfiguration(List<String> errors) {
    super(String.join("\n", errors));
    this.errors = List.copyOf(errors);
  }

  /** All errors, each as one sentence. */
  public List<String> errors() {
    return errors == null ? List.of(getMessage().split("\n")) : errors;
  }
}
