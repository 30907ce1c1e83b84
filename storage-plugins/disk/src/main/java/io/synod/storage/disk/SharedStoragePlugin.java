package io.synod.storage.disk;

import io.synod.api.passive.PassiveAcceptorStore;
import io.synod.api.plugin.Plugins;
import io.synod.api.plugin.Setting;
import io.synod.api.plugin.Settings;
import io.synod.api.storage.StorageException;
import io.synod.api.transport.MessageCodec;
import io.synod.passive.sharedstorage.LockTimings;
import io.synod.peers.timing.ClockDrift;
import io.synod.storage.file.SharedDisk;
import java.net.URI;
import java.util.List;
import java.util.Optional;

/**
 * Passive acceptors in shared storage that cannot compare and swap: one area of a directory for all
 * processes, written to under a lease.
 */
public final class SharedStoragePlugin implements Plugins.Passive {
  /** For the service loader. */
  public SharedStoragePlugin() {}

  @Override
  public String name() {
    return "leased";
  }

  @Override
  public List<String> assumptions() {
    return List.of("a write to plain memory takes effect within a bounded time or never, and the"
        + " drift of clocks is bounded: safety");
  }

  @Override
  public String description() {
    return "one area for all processes, in a directory where each write ends within the given time:"
        + " leased:///path?write=500ms&lease=5s";
  }

  @Override
  public List<Setting<?>> settings() {
    return List.of(ClockDrift.BOUND, DiskPlugin.TIMEOUT);
  }

  @Override
  public Optional<String> validationError(URI address) {
    return SharedStorageAddress.validationError(address, Settings.DEFAULTS.get(ClockDrift.BOUND));
  }

  @Override
  public String place(URI address) {
    return SharedStorageAddress.of(address).path();
  }

  @Override
  public boolean keepsNotes() {
    return true;
  }

  @Override
  public PassiveAcceptorStore open(
      URI address, Plugins.PassiveClient use, MessageCodec codec, Settings settings)
      throws StorageException {
    SharedStorageAddress where = SharedStorageAddress.of(address);
    LockTimings times;
    try {
      times = where.times(settings.get(ClockDrift.BOUND));
    } catch (IllegalArgumentException e) {
      throw new StorageException(
          use.member() + ": " + e.getMessage() + " (" + ClockDrift.BOUND.key() + ")", e);
    }
    return SharedStorageProcess.open(
        new SharedStorageProcess.Terms(where, times, settings.get(DiskPlugin.TIMEOUT)),
        deadline -> SharedStorageFiles.open(new SharedDisk(), deadline, where, use, codec), use);
  }
}
