package io.synod.runtime.config;

import io.synod.runtime.config.FileEntries.Entry;
import io.synod.runtime.config.FileEntries.Form;
import java.util.List;

/**
 * The value that one source gives to a key.
 *
 * @param key the name as it was written, which may be an old one
 */
record Given(String key, Entry entry, Origin origin) {
  Given(String key, String text, Origin origin) {
    this(key, new Entry(text, origin.where(), Form.PLAIN, List.of()), origin);
  }

  /** Before its references are replaced. */
  String text() {
    return entry.text();
  }
}
