package io.synod.host;

import io.synod.api.format.Feature;
import io.synod.api.format.LevelSettings;
import io.synod.api.message.HostMessage;
import io.synod.api.model.NodeId;
import io.synod.api.node.UpgradeStatus;
import io.synod.api.node.UpgradeStatus.MemberRelease;
import io.synod.host.directory.Entries;
import io.synod.host.directory.GroupEntry;
import io.synod.host.directory.HostEntry;
import io.synod.host.directory.HostEntry.Profile;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/**
 * Raises the level in the directory as far as it may rise without an operator. A new cluster gets
 * the highest level that all its hosts can run, and any other the highest that all allow.
 */
final class ClusterLevel {
  private final HostContext context;
  private final Entries entries;
  private final Calls calls;
  private final Registration registration;
  /** Until the first level is set, if no master has confirmed a start of this store before. */
  private boolean mayBeNew;
  private boolean asking;

  ClusterLevel(HostContext context, Entries entries, Calls calls, Registration registration) {
    this.context = context;
    this.entries = entries;
    this.calls = calls;
    this.registration = registration;
  }

  void start(boolean firstStart) {
    mayBeNew = firstStart;
  }

  /** Whether the level is about to rise, so that requests should wait for it. */
  boolean isRising() {
    return registration.isCurrent() && entries.level() < Feature.HIGHEST_LEVEL
        && entries.level() < withoutOperator();
  }

  /** Called regularly, and when the directory has changed. */
  void check() {
    if (!isRising()) {
      mayBeNew = mayBeNew && !(registration.isCurrent() && lowest(Profile::highestLevel) > 0);
    } else if (!asking) {
      asking = true;
      calls.master(HostMessage.Call.Kind.COMMAND, Entries.raising(withoutOperator()),
          answer -> asking = false);
    }
  }

  private int withoutOperator() {
    return mayBeNew && hasFounded() && entries.size() == 1 // only the master: no data yet
        ? Math.min(context.settings().get(LevelSettings.FIRST_LEVEL), lowest(Profile::highestLevel))
        : lowest(Profile::allowedLevel);
  }

  /** A host that joins, or a founder that has lost its disk, has none of the first copies. */
  private boolean hasFounded() {
    return entries.group(GroupEntry.MASTER.name()).filter(master -> master.layout().all().stream()
        .anyMatch(copy -> copy.store() == context.profile().store()
            && master.founders().stream().anyMatch(first -> first.number() == copy.number())))
        .isPresent();
  }

  /** Of all hosts; 0 while a founder has not registered. */
  private int lowest(Function<Profile, Integer> level) {
    return entries.members().stream().mapToInt(name -> profile(name).map(level).orElse(0))
        .reduce(Feature.HIGHEST_LEVEL, Math::min);
  }

  private Optional<Profile> profile(NodeId name) {
    return entries.host(name).map(HostEntry::profile);
  }

  /** A host that is down may have got another release since it has registered. */
  UpgradeStatus status(Set<NodeId> live) {
    return new UpgradeStatus(entries.level(), Feature.HIGHEST_LEVEL, entries.members().stream()
        .sorted().map(name -> new MemberRelease(name, profile(name).flatMap(Profile::release),
            profile(name).filter(any -> live.contains(name)).stream()
                .mapToInt(Profile::highestLevel).findFirst()))
        .toList());
  }
}
