package io.synod.reconfig.rules;

import java.util.List;
import java.util.Optional;

/**
 * What {@link ConfigurationRules} says about a configuration. Each text names a cause and a remedy.
 *
 * @param refusals why the cluster must not get it: it is unsafe, or its members cannot run it
 * @param obstacle why it could not become active with the members that answer now
 * @param inherited what would be refused if the cluster did not have that fault already
 * @param tolerance empty if the configuration has no usable quorums
 */
public record Verdict(List<String> refusals, Optional<String> obstacle, List<String> inherited,
    Optional<Tolerance> tolerance) {

  /** All refusals as one text; empty if there is none. */
  public Optional<String> refusal() {
    return refusals.stream().reduce((one, next) -> one + "; " + next);
  }
}
