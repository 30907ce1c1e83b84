package io.synod.runtime.config.check;

import io.synod.abd.AbdSettings;
import io.synod.api.model.Authority;
import io.synod.api.model.Configuration;
import io.synod.api.model.Member;
import io.synod.api.model.Phase1c;
import io.synod.api.plugin.Plugin;
import io.synod.api.plugin.Plugins;
import io.synod.api.plugin.Quorums;
import io.synod.api.plugin.Setting;
import io.synod.api.plugin.Settings;
import io.synod.api.plugin.Slot;
import io.synod.broadcast.BroadcastSettings;
import io.synod.peers.timing.Periods;
import io.synod.quorum.MajorityPlugin;
import io.synod.reconfig.ChangeSettings;
import io.synod.reconfig.master.MasterReconfigPlugin;
import io.synod.reconfig.master.MasterSettings;
import io.synod.reconfig.rules.ConfigurationRules;
import io.synod.reconfig.rules.Failover;
import io.synod.reconfig.rules.NodeTraits;
import io.synod.register.readlease.LeaseSettings;
import io.synod.replication.limits.ReplicationSettings;
import io.synod.runtime.config.RuntimeSettings;
import io.synod.runtime.config.Variant;
import io.synod.runtime.config.text.SettingText;
import io.synod.security.ClientKeys;
import io.synod.security.SecuritySettings;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Finds combinations of settings that cannot, or should not, be used together, although each value
 * is legal by itself.
 */
public final class ConfigurationChecks {
  /** The longest time-out of an election; each election plugin has at most one of these keys. */
  private static final Set<String> ELECTION_MAX_TIMEOUTS =
      Set.of("synod.election.timeout-max", "synod.election.round-trip");
  /** Forwarded commands and several votes are packed into messages of up to this size. */
  private static final long RUN_BYTES = 1L << 20;

  private final Settings settings;
  private final Map<Slot, Plugin> modules;
  private final List<String> errors;
  private final List<String> warnings;

  public ConfigurationChecks(
      Settings settings, Map<Slot, Plugin> modules, List<String> errors, List<String> warnings) {
    this.settings = settings;
    this.modules = modules;
    this.errors = errors;
    this.warnings = warnings;
  }

  public void check(Variant variant, Optional<Configuration> initial) {
    modules.forEach((slot, plugin) -> {
      for (String why : plugin.validate(settings)) {
        errors.add(slot.key() + " = " + plugin.name() + ": " + why);
      }
    });
    initial.ifPresent(members -> checkMembers(variant, members));
    checkStorage();
    checkFrame();
    checkLease();
    warnings.addAll(Periods.warnings(settings,
        List.of(ChangeSettings.CHEAP_FAILURE_TIMEOUT, ChangeSettings.MASTER_FAILURE_TIMEOUT)));
    ReplicationSettings.validateSkip(settings).ifPresent(errors::add);
    checkMaster();
    if (settings.get(ReplicationSettings.MAX_COMMAND)
        > settings.get(ReplicationSettings.MAX_WAITING_BYTES)) {
      errors.add(ReplicationSettings.MAX_COMMAND.key() + " is above "
          + ReplicationSettings.MAX_WAITING_BYTES.key() + ": such a command would always be"
          + " refused; lower the first or raise the second");
    }
    if (settings.get(ReplicationSettings.MAX_RESULT)
        > settings.get(ReplicationSettings.MAX_KEPT_RESULTS)) {
      errors.add(ReplicationSettings.MAX_RESULT.key() + " is above "
          + ReplicationSettings.MAX_KEPT_RESULTS.key() + ": such a result would always be dropped;"
          + " lower the first or raise the second");
    }
  }

  /**
   * A new leader's 1c, and an acceptor's report to a new leader, contain a whole window of
   * instances. If such a message were larger than a frame, it would be dropped again and again.
   */
  private void checkFrame() {
    long instance = RoomForCommands.instanceBytes(settings);
    long window = settings.get(BroadcastSettings.WINDOW) * instance;
    long run = Math.max(RUN_BYTES, settings.get(BroadcastSettings.CATCH_UP_BYTES)) + instance;
    if (window > Phase1c.MAX_WINDOW_BYTES) {
      errors.add(BroadcastSettings.WINDOW.key() + " instances of up to " + instance + " bytes ("
          + BroadcastSettings.BATCH_BYTES.key() + ", " + ReplicationSettings.MAX_COMMAND.key()
          + ") are more than the " + Phase1c.MAX_WINDOW_BYTES + " bytes of votes that an acceptor"
          + " holds; lower one of these");
      return;
    }
    long result = settings.get(ReplicationSettings.MAX_RESULT);
    long needed = Math.max(Math.max(window, run), result) + FrameLimit.OVERHEAD_BYTES;
    long frame = FrameLimit.of(modules, settings);
    if (frame < needed) {
      errors.add(FrameLimit.KEY + " = " + frame + " is too small: "
          + BroadcastSettings.WINDOW.key() + " instances of up to " + instance + " bytes ("
          + BroadcastSettings.BATCH_BYTES.key() + ", " + ReplicationSettings.MAX_COMMAND.key()
          + ") and results of " + result + " bytes (" + ReplicationSettings.MAX_RESULT.key()
          + ") need " + needed + "; raise it or lower one of these");
    }
  }

  /**
   * After a leader fails, its lease must not delay the next leader longer than the longest
   * time-out.
   */
  private void checkLease() {
    Duration lease = settings.get(LeaseSettings.DURATION);
    for (Setting<?> setting : settings(Slot.ELECTION)) {
      if (ELECTION_MAX_TIMEOUTS.contains(setting.key())
          && lease.compareTo((Duration) settings.get(setting)) > 0) {
        errors.add(LeaseSettings.DURATION.key() + " = " + SettingText.show(lease) + " is above "
            + setting.key() + " = " + SettingText.show(settings.get(setting))
            + ": after a failure the next leader would have to wait for the lease, longer than for"
            + " any time-out of the election; lower the lease");
      }
    }
  }

  private void checkMembers(Variant variant, Configuration initial) {
    if (!(modules.get(Slot.QUORUM) instanceof Plugins.Quorum quorum)) {
      return;
    }
    // A single member begins with majorities if the chosen quorums do not fit.
    Quorums installed = new Quorums(name -> name.equals(MajorityPlugin.NAME)
        && !name.equals(quorum.name()) ? new MajorityPlugin() : quorum);
    ConfigurationRules rules = new ConfigurationRules(quorum.validate(settings).isEmpty()
        ? installed::unchecked : members -> quorum.create(members, settings),
        NodeTraits.of(modules, settings));
    errors.addAll(rules.judge(initial).refusals());
    List<String> schemes = variant.passive().map(ConfigurationChecks::schemes).orElse(List.of());
    rules.lack(initial, variant.name(), schemes).ifPresent(lack -> report(lack, initial));
    if (variant.keepsRegisters()) {
      checkMemory(variant, initial, rules);
    }
  }

  /** A cluster that begins with one member, such as a restored one, gets the others later. */
  private void report(ConfigurationRules.Lack lack, Configuration initial) {
    if (initial.members().size() > 1) {
      errors.add(lack.what() + ": " + lack.remedy() + " in " + RuntimeSettings.MEMBERS.key());
    } else {
      warnings.add(lack.what() + ", but the cluster begins with " + initial.ids() + " alone: add"
          + " them with 'synod members set', unless it has them by now");
    }
  }

  /**
   * The name of the chosen plugin; empty if the configuration names an unknown one, which is
   * reported elsewhere.
   */
  private String chosen(Slot slot) {
    return modules.containsKey(slot) ? modules.get(slot).name() : "";
  }

  private List<Setting<?>> settings(Slot slot) {
    return modules.containsKey(slot) ? modules.get(slot).settings() : List.of();
  }

  /** With {@code log}, the addresses of a master prepare for {@code members variant}. */
  private void checkMaster() {
    boolean master = NodeTraits.of(modules, settings).firstAuthority() == Authority.MASTER;
    boolean servers = !settings.get(MasterSettings.SERVERS).isEmpty();
    if (!master && servers) {
      errors.addAll(new MasterReconfigPlugin().validate(settings));
      warnings.add(MasterSettings.SERVERS.key() + " is given, but " + Slot.RECONFIG.key() + " = "
          + chosen(Slot.RECONFIG) + ": the master is used only after 'synod members variant"
          + " vertical-paxos'");
    }
    try {
      if (ClientKeys.of(settings, MasterSettings.KEYS).isEmpty() && servers
          && SecuritySettings.hasKeys(settings)) {
        warnings.add(SecuritySettings.KEYS.key() + " is given without " + MasterSettings.KEYS.key()
            + ": connections to the configuration master do not use TLS");
      }
    } catch (IllegalArgumentException e) {
      errors.add(e.getMessage());
    }
  }

  /** The schemes of acceptors that a variant accepts: plain memory can replace disks. */
  public static List<String> schemes(String usual) {
    return usual.equals("disk") ? List.of(usual, "leased") : List.of(usual);
  }

  /**
   * With atomic registers every replica must remember its copies, and a configured writer must be a
   * member.
   */
  private void checkMemory(Variant variant, Configuration initial, ConfigurationRules rules) {
    String abd = RuntimeSettings.VARIANT.key() + " = " + variant.name();
    if (modules.get(Slot.STORAGE) instanceof Plugins.StoragePlugin storage && !storage.durable()) {
      errors.add(Slot.STORAGE.key() + " = " + storage.name() + " contradicts " + abd + ": a replica"
          + " that loses its copies in a crash makes reads return old values; choose file");
    }
    if (!initial.passive().isEmpty()) {
      errors.add(RuntimeSettings.MEMBERS.key() + " has passive acceptors "
          + initial.passive().stream().map(Member::id).toList() + ", which contradicts " + abd
          + ": only processes can keep registers; remove the passive acceptors");
    }
    String quorum = chosen(Slot.QUORUM);
    if (rules.countsCrashes(initial) || rules.failover(initial) == Failover.AUXILIARIES) {
      errors.add(Slot.QUORUM.key() + " = " + quorum + " contradicts " + abd + ": these quorums need"
          + " a leader and a log; choose majority, flexible, weighted, grid or explicit");
    }
    String writer = settings.get(AbdSettings.WRITER);
    if (!writer.isEmpty() && initial.ids().stream().noneMatch(id -> id.name().equals(writer))) {
      errors.add(AbdSettings.WRITER.key() + " = " + writer + " is not one of the members "
          + initial.ids());
    }
  }

  private void checkStorage() {
    if (!(modules.get(Slot.STORAGE) instanceof Plugins.StoragePlugin storage)) {
      return;
    }
    if (storage.durable() && settings.get(RuntimeSettings.DATA).isEmpty()) {
      errors.add(RuntimeSettings.DATA.key() + ": missing: " + Slot.STORAGE.key() + " = "
          + storage.name() + " needs a directory for its files");
    }
    if (!storage.durable() && modules.get(Slot.REGISTER) instanceof Plugins.Register register
        && register.stable()) {
      warnings.add(Slot.REGISTER.key() + " = " + register.name() + " with " + Slot.STORAGE.key()
          + " = " + storage.name() + ": nothing survives a restart; a restarted node has a new"
          + " store, which votes only after a change of members names it");
    }
  }
}
