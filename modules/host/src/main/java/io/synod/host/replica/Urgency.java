package io.synod.host.replica;

import io.synod.api.message.BroadcastMessage;
import io.synod.api.message.ElectionMessage;
import io.synod.api.message.Labeled;
import io.synod.api.message.Message;
import io.synod.api.message.PluginMessage;
import io.synod.api.message.ReconfigMessage;
import io.synod.api.message.RegisterMessage;
import io.synod.api.message.ReplicationMessage;
import io.synod.api.message.StoreCheckMessage;
import java.util.List;
import java.util.function.Predicate;

/**
 * What a message means for the pace of the replicas that send and receive it. Only the kinds that
 * are listed here wake a node, so a new periodic message keeps no group awake. Any other message
 * wakes it by its effect: a request, a decision, or a timer that needs a round.
 *
 * <p>Keep the listed kinds: hosts of earlier releases expect a report after each of them.
 */
enum Urgency {
  /** It is handled, also in sleep, and changes no pace. */
  ROUTINE,
  /** It belongs to a restart or an election, which need no timer unless a message is lost. */
  INTRODUCTION,
  /** It follows an introduction, as phase 1 or a first report does, or else some work. */
  SEQUEL,
  /** It belongs to a command or a read. */
  WORK,
  /** It belongs to a lease, a copy, a change, or to a plugin: timers matter then. */
  UNUSUAL;

  private static final List<Class<?>> OF_INTRODUCTION = List.of(
      ElectionMessage.Recovered.class, StoreCheckMessage.RestartMessage.class,
      StoreCheckMessage.RunningSettings.class);
  private static final List<Class<?>> OF_PHASE_1 = List.of(
      RegisterMessage.Prepare.class, RegisterMessage.Promise.class,
      RegisterMessage.StartBallot.class, RegisterMessage.BallotStarted.class);
  private static final List<Class<?>> OF_WORK = List.of(
      RegisterMessage.class, BroadcastMessage.Decided.class, ReplicationMessage.Forward.class,
      ReplicationMessage.ForwardRefused.class, ReplicationMessage.AwaitForwarded.class,
      ReplicationMessage.ForwardedDecided.class, ReplicationMessage.Skip.class,
      ReplicationMessage.ReadIndex.class, ReplicationMessage.LeaseReadIndex.class,
      ReplicationMessage.ReadIndexReply.class, ReplicationMessage.LogFormat.class,
      ReplicationMessage.RequestStateHash.class, ReplicationMessage.StateHash.class,
      ReplicationMessage.RequestResults.class, ReplicationMessage.ResultList.class);
  private static final List<Class<?>> OF_UNUSUAL = List.of(
      PluginMessage.class, ElectionMessage.RequestLease.class,
      ElectionMessage.LeaseGranted.class, ElectionMessage.LeaseReleased.class,
      BroadcastMessage.FetchDecisions.class, BroadcastMessage.Decisions.class,
      BroadcastMessage.SnapshotOffer.class, BroadcastMessage.FetchSnapshotChunk.class,
      BroadcastMessage.SnapshotChunk.class, ReconfigMessage.ConfigurationActive.class,
      ReconfigMessage.RequestReconfiguration.class, ReconfigMessage.ReconfigurationProgress.class,
      ReconfigMessage.ChangeSignal.class, ReconfigMessage.InspectMaster.class,
      ReconfigMessage.MasterInspected.class, ReconfigMessage.InspectConfiguration.class,
      ReconfigMessage.ConfigurationInspected.class, StoreCheckMessage.AnnounceStore.class,
      StoreCheckMessage.KnownStore.class, StoreCheckMessage.StoreLost.class,
      StoreCheckMessage.AnnounceCluster.class, StoreCheckMessage.CompareSettings.class,
      StoreCheckMessage.SettingsEqual.class,
      StoreCheckMessage.CommonHeartbeat.class, StoreCheckMessage.LogDiffers.class,
      BroadcastMessage.FetchSnapshot.class, ReplicationMessage.SnapshotPending.class,
      ReplicationMessage.FetchFeed.class, ReplicationMessage.FeedPart.class);
  private static final ClassValue<Urgency> BY_KIND = new ClassValue<>() {
    @Override
    protected Urgency computeValue(Class<?> kind) {
      Predicate<Class<?>> covers = listed -> listed.isAssignableFrom(kind);
      if (OF_INTRODUCTION.stream().anyMatch(covers)) {
        return INTRODUCTION;
      } else if (OF_PHASE_1.stream().anyMatch(covers)) {
        return SEQUEL;
      } else if (OF_WORK.stream().anyMatch(covers)) {
        return WORK;
      }
      return OF_UNUSUAL.stream().anyMatch(covers) ? UNUSUAL : ROUTINE;
    }
  };

  /** That of the same message from a peer that has just appeared, or changed its mind. */
  Urgency asNews() {
    return this == WORK || this == UNUSUAL ? UNUSUAL : INTRODUCTION;
  }

  static Urgency of(Message message) {
    return BY_KIND.get(Labeled.contentOf(message).getClass());
  }
}
