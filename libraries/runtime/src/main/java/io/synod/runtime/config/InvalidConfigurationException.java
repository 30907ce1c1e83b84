package io.synod.runtime.config;

import java.util.List;

/** A configuration that cannot be used. Contains every error found, not only the first. */
@SuppressWarnings("deprecation") // Programs of a82f4a2 use the old type.
public final class InvalidConfigurationException extends BadConfiguration {
  private static final long serialVersionUID = 1L;

  /** Needs at least one error. Each error is a sentence that names the file and the key. */
  public InvalidConfigurationException(List<String> errors) {
    super(errors);
  }

  /** All errors, each as one sentence. */
  @Override
  public List<String> errors() {
    return super.errors();
  }
}
