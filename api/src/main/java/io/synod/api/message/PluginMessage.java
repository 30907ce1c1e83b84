package io.synod.api.message;

import io.synod.api.effect.PluginMessages;
import io.synod.api.effect.PluginServices;

/**
 * Bytes for the plugin with this name. Transports carry it like any other message. Plugins use
 * {@link PluginMessages}, which does not send it to releases that cannot read it.
 */
public record PluginMessage(String plugin, byte[] bytes) implements Message {
  /** Refuses an invalid name, and more than {@link PluginMessages#MAX_BYTES}. */
  public PluginMessage {
    PluginServices.checkedName(plugin);
    if (bytes.length > PluginMessages.MAX_BYTES) {
      throw new IllegalArgumentException("a message of the plugin '" + plugin + "' has "
          + bytes.length + " bytes, but the limit is " + PluginMessages.MAX_BYTES + ": split it");
    }
  }

  @Override
  public long payloadBytes() {
    return bytes.length;
  }
}
