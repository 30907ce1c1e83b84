package io.synod.api.consensus;

import io.synod.api.model.Configuration;
import io.synod.api.model.Era;
import io.synod.api.model.InstanceId;
import io.synod.api.reconfig.ConfigurationSource;
import java.util.List;
import java.util.Optional;

/**
 * Finds the eras whose acceptors may have voted, as far as a new leader can see. The leader reads
 * each of them before it starts its ballot.
 */
final class ConfigurationsToRead {
  private ConfigurationsToRead() {}

  /** The next era to read. */
  record NextConfiguration(Era era, Configuration configuration) {}

  /**
   * The first configuration from {@code from} on that is not among {@code read}. The chain is
   * followed from its start each time: acceptors that were asked for a later era may show another
   * Reconfigure than the one that was found first.
   */
  static Optional<NextConfiguration> firstUnread(
      Era from, List<NextConfiguration> read, ConfigurationSource configurations, SafeValues safe,
      InstanceId undecided) {
    Optional<NextConfiguration> next = after(from, configurations, safe, undecided);
    while (next.filter(read::contains).isPresent()) {
      next = after(next.get().era(), configurations, safe, undecided);
    }
    return next;
  }

  /**
   * The era to read after {@code read}, the highest one read so far: the next one if it is decided,
   * else one whose Reconfigure is found in a vote. That era may have been decided, and its
   * acceptors may have voted too.
   */
  static Optional<NextConfiguration> after(
      Era read, ConfigurationSource configurations, SafeValues safe, InstanceId undecided) {
    if (read.compareTo(configurations.latestDecided()) < 0) {
      Era next = read.next();
      return Optional.of(new NextConfiguration(next, configurations.configuration(next)));
    }
    return safe.change(read, undecided)
        .map(change -> new NextConfiguration(change.nextEra(), change.configuration()));
  }
}
