package io.synod.testkit.simulator;

import io.synod.api.model.Configuration;
import io.synod.api.model.QuorumSystem;
import io.synod.api.plugin.Plugin;
import io.synod.api.plugin.Plugins;
import io.synod.api.plugin.Quorums;
import io.synod.api.plugin.RenamedKeys;
import io.synod.api.plugin.Setting;
import io.synod.api.plugin.Settings;
import io.synod.node.leader.LeaderPreference;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * A composition of a node: one option per slot, and settings. Immutable.
 *
 * @param name the name in reports
 * @param passive the scheme of the passive acceptors. Only they vote at first, or with Cheap
 *     Paxos they are the auxiliaries; {@code none} if all acceptors are nodes
 * @param otherQuorums plugins for other quorum systems that a change may name
 */
public record Variant(
    String name, String passive, Plugins.Register register, Plugins.Consensus consensus,
    Plugins.Election election, Plugins.Broadcast broadcast, Plugins.Quorum quorum,
    Plugins.Reconfig reconfig, Function<String, Plugins.Quorum> otherQuorums, Settings settings) {

  /** A copy with a setting, given by its key and as a value of its type; refuses an unknown key. */
  public Variant with(String key, Object value) {
    Setting<?> setting = Stream.concat(settingsOfPlugins(), LeaderPreference.all().stream())
        .filter(each -> each.key().equals(key))
        .findFirst()
        .or(() -> settingsOfPlugins()
            .filter(each -> each.key().equals(RenamedKeys.current(key))).findFirst())
        .orElseThrow(() -> new IllegalArgumentException(
            "no plugin of variant " + name + " has a setting " + key));
    return with(setting, value);
  }

  /** A copy with a setting. */
  public <T> Variant with(Setting<T> setting, Object value) {
    return new Variant(
        name, passive, register, consensus, election, broadcast, quorum, reconfig, otherQuorums,
        settings.with(setting, setting.type().cast(value)));
  }

  /** A copy with other settings, for all layers. */
  public Variant with(Settings other) {
    return new Variant(
        name, passive, register, consensus, election, broadcast, quorum, reconfig, otherQuorums,
        other);
  }

  /** The quorum system of a configuration; refuses one that no plugin offers. */
  public QuorumSystem quorums(Configuration configuration) {
    return quorums().apply(configuration);
  }

  /** As in a real node. Wrong quorums of era 0 are left to the oracles. */
  Function<Configuration, QuorumSystem> quorums() {
    Quorums all =
        new Quorums(named -> named.equals(quorum.name()) ? quorum : otherQuorums.apply(named));
    return all::unchecked;
  }

  /** The quorums as a configuration names them. */
  public String quorumSpec() {
    return Quorums.spec(quorum, settings);
  }

  /** A copy with another register. */
  public Variant with(Plugins.Register other) {
    return new Variant(
        name, passive, other, consensus, election, broadcast, quorum, reconfig, otherQuorums,
        settings);
  }

  /** A copy with another proposer. */
  public Variant with(Plugins.Consensus other) {
    return new Variant(
        name, passive, register, other, election, broadcast, quorum, reconfig, otherQuorums,
        settings);
  }

  /** A copy with another election. */
  public Variant with(Plugins.Election other) {
    return new Variant(
        name, passive, register, consensus, other, broadcast, quorum, reconfig, otherQuorums,
        settings);
  }

  /** A copy with another total order broadcast. */
  public Variant with(Plugins.Broadcast other) {
    return new Variant(
        name, passive, register, consensus, election, other, quorum, reconfig, otherQuorums,
        settings);
  }

  /** A copy with another configuration source. */
  public Variant with(Plugins.Reconfig other) {
    return new Variant(
        name, passive, register, consensus, election, broadcast, quorum, other, otherQuorums,
        settings);
  }

  /** A copy with another quorum system. */
  public Variant with(Plugins.Quorum other) {
    return new Variant(
        name, passive, register, consensus, election, broadcast, other, reconfig, otherQuorums,
        settings);
  }

  List<Plugin> plugins() {
    return List.of(register, consensus, election, broadcast, quorum, reconfig);
  }

  Stream<Setting<?>> settingsOfPlugins() {
    return plugins().stream().flatMap(plugin -> plugin.settings().stream());
  }
}
