package io.synod.runtime.config;

import io.synod.api.model.Member;
import io.synod.api.model.Role;
import io.synod.api.plugin.Plugin;
import io.synod.api.plugin.Plugins;
import io.synod.api.plugin.Settings;
import io.synod.reconfig.ChangeSettings;
import io.synod.reconfig.change.ChangePlanner;
import io.synod.runtime.config.check.CommandLimit;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;

/**
 * Says which passive acceptors this node may open: those with a valid address at a place that the
 * node's own configuration allows. Any client can request a change of members that names others,
 * but that does not make the node open them. Immutable.
 */
public final class PassiveMembers implements ChangePlanner.Places {
  private final Map<String, Plugin> schemes;
  private final CommandLimit limit;
  private final Settings settings;
  private final TreeSet<String> allowed = new TreeSet<>();

  /** Allows the places that the configuration names. */
  public PassiveMembers(NodeConfig config) {
    this.schemes = config.passives();
    this.limit = new CommandLimit(schemes);
    this.settings = config.settings();
    for (String place : config.get(RuntimeSettings.PASSIVE_ALLOWED).split(",")) {
      if (!place.isBlank()) {
        allowed.add(place.strip());
      }
    }
    config.initialConfiguration().passive().forEach(member -> allowed.add(place(member)));
  }

  /** The reason why this node may not open a member, with its id; empty if it may. */
  @Override
  public Optional<String> refused(Member member) {
    return validationError(member, schemes, settings)
        .or(() -> limit.validationError(member, settings)).or(() -> {
      String place = place(member);
      return allowed.stream().anyMatch(entry -> covers(entry, place)) ? Optional.empty()
          : Optional.of(member.id() + " at " + member.displayAddress()
              + " is not allowed here: add " + place
              + " to " + RuntimeSettings.PASSIVE_ALLOWED.key() + " in the configuration of every"
              + " node, and restart the nodes one after the other");
    });
  }

  /** How many bytes of that acceptor's space for votes new proposals must leave unused. */
  public long unusedBytes(Member member) {
    return limit.unusedBytes(member, settings);
  }

  @Override
  public boolean confirmsRestart(Member member) {
    return member.role() == Role.AUXILIARY && settings.get(ChangeSettings.WITNESS_CONFIRMS_RESTART)
        && schemes.get(member.acceptor().getScheme()) instanceof Plugins.Passive plugin
        && plugin.keepsNotes();
  }

  private String place(Member member) {
    return ((Plugins.Passive) schemes.get(member.acceptor().getScheme())).place(member.address());
  }

  /** A path allows everything below it; a host without a port allows every port. */
  private static boolean covers(String entry, String place) {
    if (entry.startsWith("/") || place.startsWith("/")) {
      return entry.startsWith("/") && place.startsWith("/")
          && Path.of(place).normalize().startsWith(Path.of(entry).normalize());
    }
    return place.equalsIgnoreCase(entry)
        || place.substring(0, place.lastIndexOf(':')).equalsIgnoreCase(entry);
  }

  /**
   * The reason why no plugin can open a member, with its id; empty if a plugin can try.
   *
   * @param schemes the plugins by the schemes that they serve
   */
  static Optional<String> validationError(
      Member member, Map<String, Plugin> schemes, Settings settings) {
    String scheme = member.acceptor().getScheme();
    if (!(schemes.get(scheme) instanceof Plugins.Passive plugin)) {
      return Optional.of("no plugin for passive acceptors has the scheme '" + scheme + "' of"
          + " " + member.id()
          + " at " + member.displayAddress() + "; known: " + String.join(", ", schemes.keySet())
          + OptionalArtifacts.hint(scheme, schemes.keySet()));
    }
    return plugin.validationError(member.address())
        .or(() -> plugin.validate(settings).stream().reduce((one, next) -> one + "; " + next))
        .map(error -> member.id() + " at " + member.displayAddress() + ": " + error);
  }
}
