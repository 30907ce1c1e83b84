package io.synod.runtime.config.check;

import io.synod.abd.AbdSettings;
import io.synod.api.model.Configuration;
import io.synod.api.model.IntersectionCheck;
import io.synod.api.model.Member;
import io.synod.api.model.Phase1c;
import io.synod.api.model.QuorumSystem;
import io.synod.api.plugin.Plugin;
import io.synod.api.plugin.Plugins;
import io.synod.api.plugin.Quorums;
import io.synod.api.plugin.Setting;
import io.synod.api.plugin.Settings;
import io.synod.api.plugin.Slot;
import io.synod.broadcast.BroadcastSettings;
import io.synod.election.lease.LeaseElectionPlugin;
import io.synod.quorum.CheapPlugin;
import io.synod.quorum.DisklessPlugin;
import io.synod.quorum.MajorityPlugin;
import io.synod.reconfig.master.MasterReconfigPlugin;
import io.synod.reconfig.master.MasterSettings;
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
  private static final String ELECTION_LEADER = "synod.election.leader";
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
    initial.ifPresent(this::checkQuorum);
    initial.ifPresent(this::checkElection);
    initial.ifPresent(members -> checkPassive(variant, members));
    checkStorage();
    checkDiskless();
    checkFrame();
    checkLease();
    ReplicationSettings.validateSkip(settings).ifPresent(errors::add);
    checkMaster();
    checkLeaseholder();
    initial.ifPresent(members -> checkMemory(variant, members));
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
    long instance = Math.max(
        settings.get(BroadcastSettings.BATCH_BYTES), settings.get(ReplicationSettings.MAX_COMMAND));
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

  private void checkQuorum(Configuration initial) {
    if (!(modules.get(Slot.QUORUM) instanceof Plugins.Quorum quorum)) {
      return;
    }
    initial.validationError()
        .ifPresent(error -> errors.add(RuntimeSettings.MEMBERS.key() + ": " + error));
    if (initial.quorum().equals(MajorityPlugin.NAME)
        && !quorum.name().equals(MajorityPlugin.NAME)) {
      return; // the chosen quorums do not fit a single member, and are not used
    }
    try {
      QuorumSystem system = quorum.validate(settings).isEmpty()
          ? new Quorums(name -> quorum).unchecked(initial) : quorum.create(initial, settings);
      IntersectionCheck.validationError(system, initial).ifPresent(error ->
          errors.add(Slot.QUORUM.key() + ": " + error + ". If the cluster exists already, start"
              + " with " + Slot.QUORUM.key() + " = majority, and run 'synod members quorum'"));
    } catch (IllegalArgumentException e) {
      errors.add(Slot.QUORUM.key() + " = " + quorum.name() + " over "
          + initial.ids() + ": " + e.getMessage());
    }
    boolean cheap = quorum.name().equals(CheapPlugin.NAME);
    if (cheap && initial.auxiliaries().isEmpty()) {
      lacksMembers(initial, Slot.QUORUM.key() + " = " + quorum.name() + " needs auxiliaries",
          "append =auxiliary to the addresses of some of " + RuntimeSettings.MEMBERS.key());
    } else if (!cheap && !initial.auxiliaries().isEmpty()) {
      errors.add(RuntimeSettings.MEMBERS.key() + " has auxiliaries " + initial.auxiliaries()
          + ", but " + Slot.QUORUM.key() + " = " + quorum.name() + " uses all acceptors all the"
          + " time: choose " + CheapPlugin.NAME);
    }
  }

  /** A cluster that begins with one member, such as a restored one, gets the others later. */
  private void lacksMembers(Configuration initial, String what, String advice) {
    if (initial.members().size() > 1) {
      errors.add(what + ": " + advice);
    } else {
      warnings.add(what + ", but the cluster begins with " + initial.ids() + " alone: add them"
          + " with 'synod members set', unless it has them by now");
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

  /** A leader named in the configuration must be a member, in a role that may lead. */
  private void checkElection(Configuration initial) {
    if (!(modules.get(Slot.ELECTION) instanceof Plugins.Election election)
        || !election.validate(settings).isEmpty()) {
      return;
    }
    election.fixedLeader(settings).filter(id -> !initial.mayLead(id)).ifPresent(id -> {
      String why = initial.member(id)
          .map(member -> id + " may not lead in the role " + member.role())
          .orElse(id + " is no member");
      errors.add(ELECTION_LEADER + " = " + id + ": " + why + " of "
          + RuntimeSettings.MEMBERS.key() + " = " + initial.ids());
    });
  }

  /** A lease needs a majority of the acceptors. A single acceptor that is left cannot grant one. */
  private void checkLeaseholder() {
    if (!chosen(Slot.ELECTION).equals(LeaseElectionPlugin.NAME)) {
      return;
    }
    String lease = Slot.ELECTION.key() + " = " + LeaseElectionPlugin.NAME + " contradicts ";
    if (chosen(Slot.QUORUM).equals(CheapPlugin.NAME)) {
      errors.add(lease + Slot.QUORUM.key() + " = " + CheapPlugin.NAME + ": auxiliaries grant no"
          + " lease, so that no node could lead after a main has failed; choose another election");
    }
    if (chosen(Slot.RECONFIG).equals("master")) {
      errors.add(lease + Slot.RECONFIG.key() + " = master: the cluster must continue with fewer"
          + " than a majority of acceptors, which cannot grant a lease; choose another election");
    }
  }

  /**
   * With {@code log}, the addresses of a master prepare for {@code members variant}. A master works
   * only with the consensus mode {@code fast}.
   */
  private void checkMaster() {
    boolean master = chosen(Slot.RECONFIG).equals("master");
    boolean servers = !settings.get(MasterSettings.SERVERS).isEmpty();
    if (!master && servers) {
      errors.addAll(new MasterReconfigPlugin().validate(settings));
      warnings.add(MasterSettings.SERVERS.key() + " is given, but " + Slot.RECONFIG.key() + " = "
          + chosen(Slot.RECONFIG) + ": the master is used only after 'synod members variant"
          + " vertical-paxos'");
    }
    if (master && chosen(Slot.CONSENSUS).equals("classic")) {
      errors.add(Slot.CONSENSUS.key() + " = classic reads before every write, which does not work"
          + " with " + Slot.RECONFIG.key() + " = master: choose fast");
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

  /**
   * A variant whose acceptors are disks or databases needs some of them, and the processes must
   * keep on disk what is chosen there.
   */
  private void checkPassive(Variant variant, Configuration initial) {
    List<String> schemes = variant.passive().map(ConfigurationChecks::schemes).orElse(List.of());
    boolean has = initial.passive().stream()
        .anyMatch(member -> schemes.contains(member.acceptor().getScheme()));
    if (!schemes.isEmpty() && !has) {
      lacksMembers(initial,
          RuntimeSettings.VARIANT.key() + " = " + variant.name() + " needs acceptors that are"
              + " not processes",
          "add some as id@" + String.join(":… or id@", schemes) + ":… to "
              + RuntimeSettings.MEMBERS.key()
              + ", and append =proposer to the addresses of processes that must not vote");
    }
    if (!initial.passive().isEmpty()
        && modules.get(Slot.REGISTER) instanceof Plugins.Register register && !register.stable()) {
      errors.add(Slot.REGISTER.key() + " = " + register.name() + " contradicts "
          + RuntimeSettings.MEMBERS.key() + " with passive acceptors "
          + initial.passive().stream().map(Member::id).toList() + ": the register "
          + register.name() + " forgets its votes in a crash, passive acceptors keep them; choose"
          + " stable, or remove the passive acceptors");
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
  private void checkMemory(Variant variant, Configuration initial) {
    if (!variant.keepsRegisters()) {
      return;
    }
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
    if (quorum.equals(DisklessPlugin.NAME) || quorum.equals(CheapPlugin.NAME)) {
      errors.add(Slot.QUORUM.key() + " = " + quorum + " contradicts " + abd + ": these quorums need"
          + " a leader and a log; choose majority, flexible, weighted, grid or explicit");
    }
    String writer = settings.get(AbdSettings.WRITER);
    if (!writer.isEmpty() && initial.ids().stream().noneMatch(id -> id.name().equals(writer))) {
      errors.add(AbdSettings.WRITER.key() + " = " + writer + " is not one of the members "
          + initial.ids());
    }
  }

  /**
   * Diskless quorums are for acceptors that forget their votes in a crash. A stable store would
   * have no use there.
   */
  private void checkDiskless() {
    if (!chosen(Slot.QUORUM).equals(DisklessPlugin.NAME)) {
      return;
    }
    String contradiction = Slot.QUORUM.key() + " = " + DisklessPlugin.NAME + " contradicts ";
    if (modules.get(Slot.REGISTER) instanceof Plugins.Register register && register.stable()) {
      errors.add(contradiction + Slot.REGISTER.key() + " = " + register.name()
          + ": these quorums are for"
          + " acceptors that lose their votes in a crash; choose volatile, or other quorums");
    }
    if (modules.get(Slot.STORAGE) instanceof Plugins.StoragePlugin storage && storage.durable()) {
      errors.add(contradiction + Slot.STORAGE.key() + " = " + storage.name()
          + ": these quorums are for"
          + " nodes that lose all data in a crash; choose memory, or other quorums");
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
