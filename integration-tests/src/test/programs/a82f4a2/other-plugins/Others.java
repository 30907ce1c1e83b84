package com.example.others;

import io.synod.api.broadcast.TotalOrderBroadcast;
import io.synod.api.consensus.RoundBasedConsensus;
import io.synod.api.effect.Snapshots;
import io.synod.api.election.WeakLeaderElection;
import io.synod.api.message.ClientMessage;
import io.synod.api.message.RegisterMessage;
import io.synod.api.model.*;
import io.synod.api.passive.PassiveStore;
import io.synod.api.plugin.*;
import io.synod.api.reconfig.Authority;
import io.synod.api.register.*;
import io.synod.api.storage.Storage;
import io.synod.api.transport.*;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.*;

/** A plugin of release a82f4a2 for each slot. None fits later releases, and none ever runs. */
public final class Others {
  public abstract static class Named implements Plugin {
    @Override public String name() { return "old"; }
    @Override public String meaning() { return "of release a82f4a2"; }
  }

  public static final class OldRegister extends Named implements Plugins.Register {
    @Override public boolean stable() { return true; }
    @Override public LocalAcceptor acceptor(LayerContext c, Authority a) { return null; }
    @Override public RoundBasedRegister register(
        LayerContext c, Function<Configuration, QuorumSystem> q) { return null; }
  }

  public static final class OldConsensus extends Named implements Plugins.Consensus {
    @Override public RoundBasedConsensus create(LayerContext c, RoundBasedRegister r, Authority a) {
      return null;
    }
  }

  public static final class OldBroadcast extends Named implements Plugins.Broadcast {
    @Override public TotalOrderBroadcast create(
        LayerContext c, RoundBasedConsensus r, LocalAcceptor l, Authority a, Snapshots s) {
      return null;
    }
  }

  public static final class OldTransport extends Named implements Plugins.TransportPlugin {
    @Override public List<Setting<?>> settings() {
      return List.of(Setting.flag("example.old.fast", false, "a key of this plugin"));
    }
    @Override public Transport node(
        Plugins.Local l, Supplier<MessageCodec> c, Settings s, Plugins.Log log) { return null; }
    @Override public ClientTransport client(String cluster, Supplier<MessageCodec> c, Settings s) {
      return null;
    }
  }

  public static final class OldPassive extends Named implements Plugins.Passive {
    @Override public Optional<String> flaw(URI address) { return Optional.empty(); }
    @Override public PassiveStore open(URI a, Plugins.PassiveUse u, MessageCodec c, Settings s) {
      return null;
    }
  }

  /** ServiceConfigurationError: its constructor fails. */
  public static final class OldReconfig extends Named implements Plugins.Reconfig {
    private final String made = Authority.class.getName();
    @Override public Authority create(LayerContext c) { return null; }
  }

  /** NoClassDefFoundError: its class cannot be loaded. */
  public static final class OldQuorum extends Named
      implements Plugins.Quorum, LocalAcceptor.DecisionListener {
    @Override public void decisions(NodeId from, Ballot ballot, InstanceId upTo) {}
    @Override public QuorumSystem create(List<NodeId> acceptors, Settings s) { return null; }
  }

  /** NoSuchMethodError, in another class and only when a message arrives. */
  public static final class OldElection extends Named implements Plugins.Election {
    @Override public WeakLeaderElection create(LayerContext c) {
      Predicate<RegisterMessage.Promise> later = Helper::isFounding;
      return null;
    }
  }

  static final class Helper {
    static boolean isFounding(RegisterMessage.Promise promise) { return promise.founding(); }
  }

  /** AbstractMethodError, in another class. */
  public static final class OldStorage extends Named implements Plugins.StoragePlugin {
    @Override public boolean durable() { return true; }
    @Override public Storage open(Path d, String c, NodeId n, Incarnation i, Settings s) {
      new Link().close();
      return null;
    }
  }

  static final class Link implements ClientReceiver.ClientLink {
    @Override public void send(ClientMessage message) {}
    @Override public void close() {}
  }
}
