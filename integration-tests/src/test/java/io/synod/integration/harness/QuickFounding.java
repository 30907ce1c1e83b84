package io.synod.integration.harness;

import java.util.HashMap;
import java.util.Map;

/** A new cluster first listens for an older one, for as long as peers may need to reconnect. */
public final class QuickFounding {
  public static final String KEY = "synod.transport.reconnect-max";
  public static final String VALUE = "100ms";

  private QuickFounding() {}

  /** These keys, and the short wait unless they choose a transport. */
  public static Map<String, String> with(Map<String, String> keys) {
    Map<String, String> all = new HashMap<>(keys);
    if (!keys.containsKey("synod.transport")) {
      all.putIfAbsent(KEY, VALUE);
    }
    return all;
  }
}
