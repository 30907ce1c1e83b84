package io.synod.typed;

import io.synod.api.format.Feature;
import io.synod.api.replication.OlderReleaseException;
import io.synod.api.replication.StateMachine;
import io.synod.typed.codec.AllowedValues;
import io.synod.typed.codec.Codec;
import io.synod.typed.codec.RefusedByApplicationException;
import io.synod.typed.codec.ReplicatedState;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/**
 * What a replica tells the others about its release of the application, and what it waits to hear
 * of theirs. Nothing here is replicated. For one thread.
 */
final class OwnRelease {
  private static final String NEW_CHECKS = "Start this node with a release that accepts what was"
      + " accepted before; a new check belongs into apply(), from a new version on";

  private final Types<?> types;
  private final Layout layout;
  /** The last comparison, which would take too long for each command; null before the first. */
  private Compared compared;
  /** Why a command before the first note could not be decoded, for a message. */
  private String firstRefusal = "";

  private record Compared(Layout agreed, int active, StoredTypes scope, List<String> conflicts) {}

  OwnRelease(Types<?> types) {
    this.types = types;
    this.layout = Layout.of(types);
  }

  /** The note with the version of this replica, if the state should have it and does not. */
  Optional<Note> dueNote(ReplicatedState now, StateMachine.Cluster cluster) {
    String self = cluster.self().name();
    boolean wentBack = now.announcedBy(self) > types.version();
    return wentBack || isNews(now, self) && cluster.replicas().contains(cluster.self())
        ? Optional.of(new Note.Runs(self, types.version())) : Optional.empty();
  }

  /** A replica with the active version answers newer ones, so that they do not wait for it. */
  private boolean isNews(ReplicatedState now, String self) {
    if (types.version() > now.version()) {
      return types.announcesItself() && now.announcedBy(self) < types.version();
    }
    return !now.announced().isEmpty() && !now.announced().containsKey(self)
        && Collections.max(now.announced().values()) > now.version();
  }

  /** Whether a later version is about to become active, unless a replica says that it lacks it. */
  boolean expectsActivation(ReplicatedState now, StateMachine.Cluster cluster) {
    return types.announcesItself() && types.version() > now.version()
        && cluster.replicas().stream().filter(id -> !id.equals(cluster.self())).allMatch(
            id -> now.announced().getOrDefault(id.name(), types.version()) > now.version());
  }

  /** The layout that this replica writes as the leader: its own, unless that would stop others. */
  Layout proposal(Layout agreed, int active, int logFormat) {
    StoredTypes scope = Feature.COMPARED_EVENTS.isIn(logFormat)
        ? StoredTypes.WITH_EVENTS : StoredTypes.FOR_EARLIER_SYNOD;
    return conflicts(agreed, active, scope).isEmpty() ? layout : agreed;
  }

  /** With an agreement, all nodes admit their commands: so another release has read this one. */
  void refuses(RefusedByApplicationException refused, boolean hasAgreement) {
    if (hasAgreement) {
      throw (OlderReleaseException) new OlderReleaseException("another release of the application"
          + " has accepted this command, but here " + refused.getMessage() + ". " + NEW_CHECKS)
          .initCause(refused);
    } else if (firstRefusal.isEmpty()) {
      firstRefusal = " Here " + refused.getMessage() + ".";
    }
  }

  void requireAllCommands(Agreement agreed) {
    if (agreed.adopted() < agreed.highestAdopted()) {
      throw new OlderReleaseException("this replica has rejected commands that another one has"
          + " applied: up to the first schema in the log it counts " + agreed.adopted()
          + " instead of " + agreed.highestAdopted() + "." + firstRefusal + " " + NEW_CHECKS
          + ". If the node stops again, replace its data as after the loss of a disk");
    }
  }

  /** Stops a replica that would emit other events. In older logs, events may come and go. */
  void requireSameEvents(Layout agreed, int active, int logFormat) {
    if (Feature.COMPARED_EVENTS.isIn(logFormat)) {
      requireNone(conflicts(agreed, active, StoredTypes.WITH_EVENTS), active);
    }
  }

  /** Stops a replica that would read the data of the active version in another way. */
  void requireFit(int active, Optional<Agreement> agreed) {
    if (active > types.version()) {
      throw new OlderReleaseException("version " + active + " of the application is active, and"
          + " this release supports version " + types.version()
          + ": start this node with the new release");
    }
    agreed.ifPresent(known -> requireNone(layout.conflicts(known.layout(), active), active));
  }

  private static void requireNone(List<String> conflicts, int active) {
    if (!conflicts.isEmpty()) {
      throw new OlderReleaseException("this release does not fit version " + active
          + " of the application in the cluster: " + String.join("; ", conflicts));
    }
  }

  private List<String> conflicts(Layout agreed, int active, StoredTypes scope) {
    boolean known = compared != null && compared.active() == active && compared.scope() == scope
        && compared.agreed().equals(agreed);
    if (!known) {
      compared = new Compared(agreed, active, scope, layout.conflicts(agreed, active, scope));
    } else if (compared.agreed() != agreed) { // the same object is compared much faster
      compared = new Compared(agreed, active, scope, compared.conflicts());
    }
    return compared.conflicts();
  }

  /**
   * The bytes of an event, as a release of the active version writes them. Stops the replica if
   * there are none, unless the log is so old that the command may have been applied in this way.
   */
  byte[] event(Codec codec, Object event, int active, StateMachine.Context log) {
    byte[] bytes = codec.encodeEvent(event, active, AllowedValues.of(log));
    if (Codec.version(bytes) > active && Feature.COMPARED_EVENTS.isIn(log.logFormat())) {
      throw new OlderReleaseException("the event " + event.getClass().getSimpleName() + " "
          + Codec.tooNew(Codec.version(bytes), active)
          + ", so replicas would differ: put it into a new field or a new event, with @Since");
    }
    return bytes;
  }

  /** Those of these events that the active version has. */
  List<?> eventsOf(int active, List<?> events) {
    return active >= types.version() ? events : events.stream()
        .filter(event -> types.use(codec -> codec.since(event.getClass())) <= active).toList();
  }
}
