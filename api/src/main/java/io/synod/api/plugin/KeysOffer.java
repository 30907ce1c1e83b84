package io.synod.api.plugin;

import java.util.Optional;

/** Carries {@link TransportKeys} in the settings, which decorators of all releases pass on. */
public interface KeysOffer {
  /** No catalog has it, because no text can give its value. */
  Setting<Object> SETTING = new Setting<>(
      "synod.tls.offer", Object.class, "", "the keys of a transport", "an object", value -> true);

  /** The offer in these settings. */
  static Optional<KeysOffer> in(Settings settings) {
    return settings.get(SETTING) instanceof KeysOffer offer ? Optional.of(offer) : Optional.empty();
  }

  /** Notes that the transport has asked for the keys. */
  TransportKeys take();
}
