package io.synod.commands.application;

import io.synod.api.plugin.Setting;
import io.synod.api.plugin.Settings;
import io.synod.api.replication.StateMachine;
import io.synod.api.transport.PeerAddress;
import java.util.List;
import java.util.Optional;
import java.util.ServiceLoader;

/**
 * The program whose command line this is. The commands accept its keys in every file, and use its
 * state machine unless {@code --machine} names another. {@code ServiceLoader} finds it.
 */
public interface DefaultApplication {
  /** The one on the class path. */
  static DefaultApplication installed() {
    Class<DefaultApplication> type = DefaultApplication.class;
    return ServiceLoader.load(type, type.getClassLoader()).findFirst().orElseThrow(
        () -> new IllegalStateException("the class path has no service " + type.getName()));
  }

  /** What messages call one of its processes, without an article. */
  String name();

  /** Its own configuration keys. */
  List<Setting<?>> settings();

  /** What is wrong with them, in the file of a node that listens for peers at that address. */
  List<String> errors(Settings settings, Optional<PeerAddress> listen);

  /** A new state machine for a single node. */
  StateMachine machine(Settings settings);

  /** Whether the log that such a machine has replayed was written by this application. */
  boolean recognizesLog(StateMachine replayed, Settings settings);

  /** How it uses hosts. */
  ApplicationHosts hosts();
}
