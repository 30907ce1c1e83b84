package io.synod.node.settings;

import io.synod.api.model.Authority;
import io.synod.api.model.Era;
import io.synod.api.plugin.NodeContext;
import io.synod.api.reconfig.ConfigurationSource;
import io.synod.api.register.LocalAcceptor;
import io.synod.api.storage.DurableRecord;
import io.synod.api.storage.DurableRecord.StoredSetting;
import io.synod.node.store.StoreRefusedException;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Records in the journal with which kind of acceptor and which source of configurations the store
 * is used, and refuses a start with others. Wrong values must never be recorded, because they would
 * refuse the right ones. So a new store records them when its cluster has accepted it, and an older
 * store when nothing speaks against them. Loop thread only.
 */
final class StoredSettings {
  private static final String UNCHANGED = ". Its data is unchanged: ";

  private final ConfigurationSource configurations;
  private final LocalAcceptor acceptor;
  private final boolean stable;
  private final NodeContext context;
  private final JournalClues clues = new JournalClues();
  private final Map<String, String> stored = new TreeMap<>();
  /** Each turn asks, and no key is ever removed. */
  private boolean recorded;

  StoredSettings(NodeContext context, ConfigurationSource configurations, LocalAcceptor acceptor,
      boolean stable) {
    this.configurations = configurations;
    this.acceptor = acceptor;
    this.stable = stable;
    this.context = context;
  }

  void recover(DurableRecord record) {
    if (record instanceof StoredSetting setting && (NodeSettings.FIXED.contains(setting.key())
        || setting.key().equals(RegisterKind.KEY)
        || setting.key().equals(NodeSettings.READ_LEASE)
        || setting.key().equals(NodeSettings.MACHINE))) {
      stored.put(setting.key(), setting.value());
    }
    clues.recover(record);
  }

  /**
   * Called after the replay, before anything is written.
   *
   * @throws StoreRefusedException if the store was used with other settings
   */
  void start(NodeSettings own) {
    refuseOtherRegister(own.register());
    String reconfig = own.values().get(NodeSettings.RECONFIG);
    if (decidedReconfig().equals(Optional.of(reconfig))) {
      record(own);
    } else if (isRecorded()) {
      String last = stored.get(NodeSettings.RECONFIG);
      if (!last.equals(reconfig)) {
        throw otherReconfig(reconfig, "the cluster uses " + decidedReconfig().orElse(last)
            + ", as far as its store knows");
      }
      record(own.register());
    } else if (clues.used() && decidedReconfig().isEmpty() && fitsOlderStore(own, reconfig)) {
      record(own);
    }
  }

  /** The source of configurations that the active era names; the file then has no effect. */
  Optional<String> decidedReconfig() {
    return configurations.activeConfiguration().authority().map(Authority::label);
  }

  private void refuseOtherRegister(RegisterKind register) {
    if (clues.ofRegisters()) {
      throw new StoreRefusedException("the store of " + context.self() + " holds atomic registers"
          + " and no log" + UNCHANGED + "start it with synod.variant = abd");
    }
    Optional<RegisterKind> other = RegisterKind.in(stored).filter(first -> !first.fits(register))
        .or(() -> clues.stable().filter(written -> written != stable)
            .map(stable -> stable ? "stable" : "volatile")
            .map(name -> new RegisterKind(name, name)));
    if (other.isPresent()) {
      throw new StoreRefusedException(context.self() + " has " + NodeSettings.REGISTER + " = "
          + register + ", but its store was written with " + other.get() + UNCHANGED + "start it"
          + " with " + NodeSettings.REGISTER + " = " + other.get().name() + ". After that it can"
          + " change to a register that declares the same kind of acceptor. Any other needs a new"
          + " cluster; a backup takes the data there");
    }
  }

  /** Refuses what the journal or the master contradicts; false if that cannot be told now. */
  private boolean fitsOlderStore(NodeSettings own, String reconfig) {
    boolean byLog = configurations.decidedByLog();
    if (clues.changedByLog()) {
      refuseIf(!byLog, reconfig, "the cluster uses log: its log has changed the members");
      return true;
    }
    Optional<Boolean> hasKey = own.masterHasKey().get();
    if (hasKey.isPresent() && hasKey.get()) {
      refuseIf(byLog, reconfig, "the cluster uses master: the master has its key (if that key is"
          + " another cluster's, remove synod.master.servers)");
      return true;
    } else if (hasKey.isPresent() && acceptor.currentBallot().isPresent()) {
      refuseIf(!byLog, reconfig, "its store has voted, and the master has no key of this cluster:"
          + " so the cluster uses log, unless the master has lost its data");
      return true;
    }
    // Vertical Paxos and the quorum `all` go together, unless an operator has chosen otherwise.
    String quorum = configurations.activeConfiguration().quorum();
    String ofFile = context.initialConfiguration().quorum();
    boolean otherVariant = !quorum.equals(ofFile) && (byLog ? quorum.equals("all")
        : configurations.active().equals(Era.ZERO));
    refuseIf(otherVariant, reconfig, "its store has the quorum " + quorum + " and not " + ofFile
        + ", so it seems to be of another variant (if it is not, set synod.quorum = " + quorum
        + ")");
    return byLog;
  }

  private void refuseIf(boolean refused, String reconfig, String why) {
    if (refused) {
      throw otherReconfig(reconfig, why);
    }
  }

  private StoreRefusedException otherReconfig(String reconfig, String why) {
    return new StoreRefusedException(context.self() + " has " + NodeSettings.RECONFIG + " = "
        + reconfig + ", but " + why + UNCHANGED + "start it with its former synod.variant and "
        + NodeSettings.RECONFIG + ". 'synod members variant' changes a running cluster");
  }

  /** Whether the store was part of a cluster before this start. */
  boolean wasUsed() {
    return clues.used();
  }

  boolean isRecorded() {
    recorded = recorded || stored.keySet().containsAll(NodeSettings.FIXED);
    return recorded;
  }

  /** These settings are the right ones. */
  void record(NodeSettings own) {
    record(own.register());
    put(NodeSettings.RECONFIG, own.values().get(NodeSettings.RECONFIG));
  }

  /** The first name stays, so that the release that has recorded it still accepts the store. */
  private void record(RegisterKind register) {
    if (stored.getOrDefault(NodeSettings.REGISTER, register.name()).equals(register.name())) {
      register.values().forEach(this::put);
    }
  }

  Optional<String> get(String key) {
    return Optional.ofNullable(stored.get(key));
  }

  void put(String key, String value) {
    if (!value.equals(stored.put(key, value))) {
      context.effects().persist(new StoredSetting(key, value));
    }
  }

  /** A checkpoint replaces all earlier records. */
  void checkpointed() {
    stored.forEach((key, value) -> context.effects().persist(new StoredSetting(key, value)));
  }
}
