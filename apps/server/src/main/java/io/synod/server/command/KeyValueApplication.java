package io.synod.server.command;

import io.synod.api.plugin.Setting;
import io.synod.api.plugin.Settings;
import io.synod.api.replication.StateMachine;
import io.synod.api.transport.PeerAddress;
import io.synod.commands.application.ApplicationHosts;
import io.synod.commands.application.DefaultApplication;
import io.synod.server.ServerSettings;
import io.synod.server.kv.KeyValueMachine;
import java.util.List;
import java.util.Optional;

/** The key-value server, as the operator's commands see it. */
public final class KeyValueApplication implements DefaultApplication {
  @Override
  public String name() {
    return "key-value server";
  }

  @Override
  public List<Setting<?>> settings() {
    return ServerSettings.all();
  }

  @Override
  public List<String> errors(Settings settings, Optional<PeerAddress> listen) {
    return ServerChecks.errors(settings, listen);
  }

  @Override
  public StateMachine machine(Settings settings) {
    return KeyValueMachine.of(settings);
  }

  @Override
  public boolean recognizesLog(StateMachine replayed, Settings settings) {
    return ((KeyValueMachine) replayed).recognizesItsLog()
        .orElse(settings.has(ServerSettings.RESP_LISTEN));
  }

  @Override
  public ApplicationHosts hosts() {
    return new KeyValueHosts();
  }
}
