package io.synod.runtime.config;

import io.synod.runtime.config.file.FileEntries.Entry;
import io.synod.runtime.config.file.FileEntries.Form;
import java.util.List;

/**
 * The value that one source gives to a key.
 *
 * @param key the name as it was written, which may be an old one
 */
public record Given(String key, Entry entry, Origin origin) {
  Given(String key, String text, Origin origin) {
    this(key, new Entry(text, origin.where(), Form.PLAIN, List.of()), origin);
  }

  /** Before its references are replaced. */
  public String text() {
    return entry.text();
  }
}
