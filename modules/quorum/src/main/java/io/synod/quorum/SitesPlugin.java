package io.synod.quorum;

import io.synod.api.model.Configuration;
import io.synod.api.model.NodeId;
import io.synod.api.model.QuorumSystem;
import io.synod.api.plugin.Plugins;
import io.synod.api.plugin.Setting;
import io.synod.api.plugin.Settings;
import java.util.List;
import java.util.Map;

/**
 * The quorums {@code sites}: a {@link SiteRule} says what a write needs, and the read quorums are
 * the sets that meet every write quorum. So no rule is unsafe.
 */
public final class SitesPlugin implements Plugins.Quorum {
  /** The name in configurations. */
  public static final String NAME = "sites";
  /** The rule. */
  public static final Setting<String> WRITE = Setting.text("synod.quorum.sites.write", "",
      "quorums over sites: what a write needs, such as 2/1 for one acceptor in each of two sites");

  private static final QuorumParameters PARAMETERS = QuorumParameters.of(NAME).and("write", WRITE);

  @Override
  public String name() {
    return NAME;
  }

  @Override
  public String description() {
    return "a rule over the members' sites says what a write needs; the read quorums follow";
  }

  @Override
  public List<Setting<?>> settings() {
    return List.of(WRITE);
  }

  @Override
  public String spec(Settings settings) {
    return PARAMETERS.spec(settings);
  }

  @Override
  public Settings with(Settings settings, Map<String, String> parameters) {
    if (parameters.keySet().stream().anyMatch(name -> !name.equals("write"))) {
      throw new IllegalArgumentException("the quorums sites take only a rule for writes, as in"
          + " sites:write=2/1, because the read quorums follow from it; found "
          + parameters.keySet());
    }
    return PARAMETERS.with(settings, parameters);
  }

  @Override
  public List<String> validate(Settings settings) {
    try {
      rule(settings);
      return List.of();
    } catch (IllegalArgumentException e) {
      return List.of(e.getMessage());
    }
  }

  private SiteRule rule(Settings settings) {
    if (settings.get(WRITE).isBlank()) {
      throw new IllegalArgumentException(slot().key() + " = " + NAME + " needs a rule, as in"
          + " sites:write=2/1 for one acceptor in each of two sites");
    }
    return new SiteRule(settings.get(WRITE).replace(" ", ""));
  }

  @Override
  public QuorumSystem create(List<NodeId> acceptors, Settings settings) {
    throw new IllegalArgumentException(slot().key() + " = " + NAME
        + " needs to know the sites of " + acceptors);
  }

  @Override
  public QuorumSystem create(Configuration configuration, Settings settings) {
    return rule(settings)
        .over(configuration.members().stream().filter(member -> member.role().votes()).toList());
  }
}
