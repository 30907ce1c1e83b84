package io.synod.server.command;

import io.synod.api.host.GroupId;
import io.synod.api.plugin.Setting;
import io.synod.api.plugin.Settings;
import io.synod.api.replication.StateMachine;
import io.synod.commands.application.ApplicationHosts;
import io.synod.commands.application.RestorePlan;
import io.synod.runtime.host.backup.BackupIndex;
import io.synod.server.ServerSettings;
import io.synod.server.backup.SavedShards;
import io.synod.server.kv.KeyValueMachine;
import io.synod.server.resp.ShardSlots;
import io.synod.server.shards.HostLabels;
import io.synod.server.shards.ShardKeeper;
import io.synod.server.shards.Shards;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Hosts whose groups are the shards of the keys. */
final class KeyValueHosts implements ApplicationHosts {
  @Override
  public boolean areIn(Settings settings) {
    return ServerSettings.isHost(settings);
  }

  @Override
  public Setting<Integer> groups() {
    return ServerSettings.KV_SHARDS;
  }

  @Override
  public Setting<String> variant() {
    return ServerSettings.KV_SHARD_VARIANT;
  }

  @Override
  public Setting<Boolean> restoring() {
    return ServerSettings.KV_RESTORE;
  }

  @Override
  public String label() {
    return HostLabels.SHARDS;
  }

  @Override
  public StateMachine machine(Settings settings, GroupId group) {
    Shards shards = new Shards(settings.get(groups()));
    return KeyValueMachine.of(settings, ShardSlots.of(group.name(), shards));
  }

  @Override
  public List<String> gapsIn(BackupIndex backup) {
    Set<String> names =
        backup.groups().stream().map(BackupIndex.Group::name).collect(Collectors.toSet());
    return IntStream.range(0, ShardKeeper.stored(backup.constants()).map(Shards::count).orElse(0))
        .mapToObj(Shards::name).filter(name -> !names.contains(name))
        .map(name -> name + " does not exist, so the backup lacks its keys").toList();
  }

  @Override
  public RestorePlan plan(Path backup, int groups, Path scratch, Consumer<String> steps)
      throws IOException {
    return SavedShards.read(backup, steps).into(new Shards(groups), scratch, steps);
  }
}
