package io.synod.reconfig.master;

import io.synod.api.model.Authority;
import io.synod.api.model.Ballot;
import io.synod.api.model.Configuration;
import io.synod.api.model.Era;
import io.synod.api.model.KnownConfigurations;
import io.synod.api.model.Reconfigure;
import io.synod.api.plugin.NodeContext;
import io.synod.api.reconfig.CompareAndSetRegister;
import io.synod.reconfig.LogConfigurationSource;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Adds the eras that a separate group, the master, decides (Vertical Paxos). The master is asked
 * only about eras whose authority it is. The node accepts an answer about the last era only if the
 * master has registered no higher ballot than the one of the request. A leader that learns of an
 * era from a higher ballot is deposed.
 */
public final class MasterConfigurationSource extends LogConfigurationSource {
  private static final String NO_SERVERS = MasterSettings.SERVERS.key() + " is missing";

  private final MasterClient master;
  private final boolean hasServers;

  /**
   * For a node of a cluster that was created with the authority {@code founding}.
   *
   * @param cell the master, or {@link CompareAndSetRegister#NONE}
   */
  public MasterConfigurationSource(
      NodeContext context, CompareAndSetRegister cell, Authority founding) {
    super(context.initialConfiguration(), founding);
    this.hasServers = !cell.equals(CompareAndSetRegister.NONE);
    this.master = new MasterClient(context, cell instanceof MasterConnection connection
        ? connection : new UnsharedRegister(cell, context.incarnation()), this);
  }

  MasterConfigurationSource(NodeContext context, CompareAndSetRegister cell) {
    this(context, cell, Authority.MASTER);
  }

  @Override
  public boolean allowsLeading() {
    return hasServers || !activeConfiguration().authority().equals(Optional.of(Authority.MASTER));
  }

  @Override
  public void register(Ballot ballot, Consumer<MasterReply> then) {
    if (decidedByLog(activeConfiguration()) && !ballot.equals(Ballot.BOTTOM)) {
      super.register(ballot, then);
    } else {
      registerAtMaster(ballot, then);
    }
  }

  @Override
  public void registerAtMaster(Ballot ballot, Consumer<MasterReply> then) {
    master.ask(new MasterCommand.Register(ballot), state -> then.accept(told(ballot, state)));
  }

  @Override
  public void prepareMaster(Ballot ballot, Consumer<MasterReply> then) {
    master.prepare(ballot, state -> then.accept(new MasterReply(state.highest(), active())));
  }

  @Override
  public void inspectMaster(Ballot registered, Consumer<Optional<String>> then) {
    if (hasServers) {
      master.inspect(registered, then);
    } else {
      then.accept(Optional.of(NO_SERVERS + ": add it to the node's file, and restart the node"));
    }
  }

  @Override
  public void requestNext(Reconfigure change, Ballot ballot, Consumer<MasterReply> then) {
    master.ask(
        new MasterCommand.Make(change.expected(), ballot, change.configuration()),
        state -> then.accept(told(ballot, state)));
  }

  @Override
  public void watch(Supplier<StoreHistory> history) {
    master.watch(history);
  }

  @Override
  public Optional<String> trouble() {
    return allowsLeading() ? master.trouble() : Optional.of("the configuration master cannot be"
        + " used (" + NO_SERVERS + " in the file of this node, so it cannot lead if the leader"
        + " fails: add that key, and restart the node)");
  }

  @Override
  public void markActive(Era era) {
    if (master.isNeeded()) {
      master.complete(era);
    }
  }

  /** The master may be switched off once the cluster has left it. */
  @Override
  public boolean activate(Era era, Configuration configuration) {
    boolean isNew = super.activate(era, configuration);
    if (isNew && decidedByLog(configuration)) {
      master.dropRequest();
    }
    return isNew;
  }

  private MasterReply told(Ballot ballot, MasterState state) {
    KnownConfigurations eras = state.eras();
    if (eras.configurations().isEmpty()) {
      return new MasterReply(state.highest(), active());
    }
    eras.configurations().forEach(this::learn);
    if (state.highest().sameLeader(ballot)) {
      if (latestDecided().compareTo(eras.latestDecided()) < 0) {
        eraDecided(eras.latestDecided(), eras.configurations().get(eras.latestDecided()));
      }
      if (eras.active().compareTo(active()) < 0) {
        markActive(active()); // the leader that should have reported it was stopped before
      }
    }
    return new MasterReply(state.highest(), eras.active());
  }
}
