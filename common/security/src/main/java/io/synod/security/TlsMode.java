package io.synod.security;

import io.synod.api.plugin.Settings;

/** Which connections of a node use TLS. */
public enum TlsMode {
  /** None: the node has no certificates. */
  OFF,
  /** Those whose other side supports it, while a cluster changes to or from TLS. */
  MIXED,
  /** All. */
  ON;

  /** The mode of a node with these settings. */
  public static TlsMode of(Settings settings) {
    if (!SecuritySettings.hasKeys(settings)) {
      return OFF;
    }
    return SecuritySettings.isMixed(settings) ? MIXED : ON;
  }
}
