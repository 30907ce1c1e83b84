package io.synod.commands.application;

import io.synod.api.host.GroupId;
import io.synod.api.plugin.Setting;
import io.synod.api.plugin.Settings;
import io.synod.api.replication.StateMachine;
import io.synod.runtime.host.backup.BackupIndex;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;

/** The hosts of an {@link DefaultApplication}, which create their groups themselves. */
public interface ApplicationHosts {
  /** The number of its groups. Above 0, a file is that of a host. */
  Setting<Integer> groups();

  /** The variant of those groups. */
  Setting<String> variant();

  /** Keeps new hosts from creating the groups, because a backup will. */
  Setting<Boolean> restoring();

  /** A label that only its hosts have. Its value is their {@link #groups}. */
  String label();

  /** A new state machine for that group. */
  StateMachine machine(Settings settings, GroupId group);

  /** A warning for each group that a complete backup would have. */
  List<String> gapsIn(BackupIndex backup);

  /**
   * Checks a backup, and fits it to hosts that want this number of groups. Blocks.
   *
   * @param scratch a directory for temporary files
   */
  RestorePlan plan(Path backup, int groups, Path scratch, Consumer<String> steps)
      throws IOException;

  /** Whether these are the settings of one of its hosts. */
  boolean areIn(Settings settings);
}
