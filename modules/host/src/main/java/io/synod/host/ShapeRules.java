package io.synod.host;

import io.synod.api.model.Configuration;
import io.synod.api.model.ConsensusMode;
import io.synod.host.directory.Copy;
import io.synod.host.directory.Shape;
import io.synod.reconfig.rules.ConfigurationRules;
import java.util.List;
import java.util.Optional;

/** The rules by which replicas of one shape judge, and the quorums and the mode of that shape. */
public record ShapeRules(ConfigurationRules rules, String quorum, Optional<ConsensusMode> mode) {
  /** The configuration of these copies. */
  public Configuration of(Shape shape, List<Copy> copies) {
    return new Configuration(shape.members(copies), quorum, mode);
  }
}
