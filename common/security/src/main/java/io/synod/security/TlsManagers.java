package io.synod.security;

import io.synod.api.plugin.Setting;
import io.synod.api.plugin.Settings;
import java.util.Arrays;
import java.util.Optional;
import java.util.stream.Stream;
import javax.net.ssl.KeyManager;
import javax.net.ssl.TrustManager;
import javax.net.ssl.X509KeyManager;
import javax.net.ssl.X509TrustManager;

/**
 * The key manager and the trust manager of an application. They travel in the {@link Settings}, so
 * that all who ask {@link Keys} for TLS get them.
 */
public record TlsManagers(X509KeyManager keys, X509TrustManager trust) {
  /** No catalog has it, because no text can give its value. */
  private static final Setting<Object> SETTING = new Setting<>("synod.tls.managers", Object.class,
      "", "the managers of the application", "an object", value -> true);

  /** Takes the first of each kind for X.509, as an {@code SSLContext} does. */
  public static TlsManagers of(KeyManager[] keys, TrustManager[] trust) {
    return new TlsManagers(first(keys, X509KeyManager.class), first(trust, X509TrustManager.class));
  }

  private static <T> T first(Object[] managers, Class<T> type) {
    return Stream.ofNullable(managers).flatMap(Arrays::stream).filter(type::isInstance)
        .map(type::cast).findFirst().orElseThrow(() -> new IllegalArgumentException(
            "tls(…) has got no " + type.getSimpleName() + ": pass one, because both sides of a"
                + " connection show a certificate, and Synod does not use the JDK's defaults"));
  }

  public static Optional<TlsManagers> in(Settings settings) {
    return settings.get(SETTING) instanceof TlsManagers own ? Optional.of(own) : Optional.empty();
  }

  public Settings addedTo(Settings settings) {
    return settings.with(SETTING, this);
  }
}
