package io.synod.node.peers;

import io.synod.api.membership.DiskState;
import io.synod.api.message.ReconfigMessage.Notice;
import io.synod.api.model.Configuration;
import io.synod.api.model.Member;
import io.synod.api.model.NodeId;
import io.synod.api.plugin.NodeContext;
import io.synod.peers.timing.Schedule;
import io.synod.reconfig.change.ReconfigurationClient;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;

/**
 * Temporary reports of members about themselves: a store without a vote, a full or slow disk,
 * pending changes. A notice is valid for two seconds and is repeated; a member with nothing to
 * report sends none. Loop thread only.
 */
public final class Notices {
  /** Long enough that two notices may be lost. */
  private static final long VALID_NANOS = 4 * Schedule.SEND_NOTICE.nanos();

  private final NodeContext context;
  private final Supplier<Notice> own;
  private final Supplier<Configuration> members;
  private final Map<NodeId, Heard> heard = new TreeMap<>();
  private Notice reported = new Notice(false, DiskState.GOOD, List.of());

  private record Heard(Notice notice, long atNanos, long diskSinceNanos) {}

  Notices(NodeContext context, Supplier<Notice> own, Supplier<Configuration> members) {
    this.context = context;
    this.own = own;
    this.members = members;
  }

  /** Starts to send notices regularly. */
  public void start() {
    tell();
    Schedule.SEND_NOTICE.repeat(context.timers(), this::tell);
  }

  /** Sends a notice at once, because something has changed. */
  public void tell() {
    Notice now = own.get();
    boolean nothing = !now.withoutVote() && now.disk() == DiskState.GOOD
        && now.changes().isEmpty();
    if (nothing && now.equals(reported)) {
      return;
    }
    reported = now;
    for (Member member : members.get().members()) {
      if (member.isProcess() && !member.id().equals(context.self())) {
        context.effects().sendNow(member.id(), now);
      }
    }
  }

  /** Answers even with nothing to report: that node may have got an old notice late. */
  public void onAskedBy(NodeId from) {
    context.effects().sendNow(from, own.get());
  }

  /** A node that joins may only answer, so its regular notices need not leave. */
  public void onReportOf(NodeId from) {
    if (reported.disk() != DiskState.GOOD && members.get().member(context.self()).isEmpty()) {
      context.effects().sendNow(from, reported);
    }
  }

  public void onNotice(NodeId from, Notice notice) {
    long now = context.clock().nanos();
    boolean lasts = notice.disk() != DiskState.GOOD && notice.disk() == disk(from);
    heard.put(from, new Heard(notice, now, lasts ? heard.get(from).diskSinceNanos() : now));
  }

  private boolean isRecent(Heard report) {
    return context.clock().nanos() - report.atNanos() <= VALID_NANOS;
  }

  /** Whether that member has reported that its store has no vote. */
  public boolean withoutVote(NodeId id) {
    Heard report = heard.get(id);
    return report != null && isRecent(report) && report.notice().withoutVote();
  }

  /** The age in nanoseconds of that member's last notice, if it said that it has no vote. */
  public Optional<Long> lastSaidWithoutVote(NodeId id) {
    return Optional.ofNullable(heard.get(id)).filter(report -> report.notice().withoutVote())
        .map(report -> context.clock().nanos() - report.atNanos());
  }

  /** The state of that member's disk, as far as it has reported it. */
  DiskState disk(NodeId id) {
    Heard report = heard.get(id);
    return report != null && isRecent(report) ? report.notice().disk() : DiskState.GOOD;
  }

  /** Since when that member has reported the trouble that {@link #disk} returns. */
  long diskSince(NodeId id) {
    return heard.get(id).diskSinceNanos();
  }

  boolean wasLastFull(NodeId id) {
    return heard.containsKey(id) && heard.get(id).notice().disk() == DiskState.FULL;
  }

  /** The pending changes that were requested at other nodes. */
  @SuppressWarnings("deprecation") // ReconfigurationClient is deprecated only for users
  public List<ReconfigurationClient.Elsewhere> changes() {
    List<ReconfigurationClient.Elsewhere> all = new ArrayList<>();
    heard.forEach((id, report) -> {
      if (isRecent(report)) {
        report.notice().changes().forEach(
            change -> all.add(new ReconfigurationClient.Elsewhere(id, change)));
      }
    });
    return all;
  }
}
