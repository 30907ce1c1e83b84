package io.synod.serving.gateway;

import io.synod.api.message.CallerTime;
import io.synod.api.message.ClientMessage;
import io.synod.api.transport.ClientReceiver.ClientLink;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/** One connection of a client. Loop thread only, unless a method says otherwise. */
final class ConnectedClient {
  private final ClientLink link;
  private final Map<Long, SessionReplies> sessions = new LinkedHashMap<>();
  private final AtomicLong requested = new AtomicLong();
  private final List<ClientMessage> replies = new ArrayList<>();
  /** The reads that the state machine has begun. */
  private final Set<Object> queries = new HashSet<>();
  private final ReaderWatch reader = new ReaderWatch();
  private volatile boolean gone;
  private volatile boolean greeted;
  private volatile Optional<CallerTime.Limit> limit = Optional.empty();
  private volatile OptionalLong closesAt = OptionalLong.empty();
  /** Its requests for a session and its reads that wait, without watches. */
  private int owed;
  private ClientMessage.Members told;
  private long replyBytes;
  private boolean open = true;
  private long sentBytes;

  ConnectedClient(ClientLink link) {
    this.link = link;
  }

  ClientLink link() {
    return link;
  }

  /** The listeners for the commands of each session. */
  Map<Long, SessionReplies> sessions() {
    return sessions;
  }

  /**
   * Adds to the bytes of its requests that wait for the loop or for an answer, and returns those
   * that have waited before. May be called on any thread.
   */
  long addRequested(long bytes) {
    return link instanceof SharedLink shared ? shared.addRequested(bytes)
        : requested.getAndAdd(bytes);
  }

  /** Whether the answers of other gateways leave room. */
  boolean othersLeaveRoom() {
    return !(link instanceof SharedLink shared) || shared.hasRoomForAnswers();
  }

  /** The client reads more messages than one of a8a64b76. May be called on any thread. */
  void greeted() {
    greeted = true;
  }

  boolean hasGreeted() {
    return greeted;
  }

  /** On the thread of the transport, so that it also counts if its ping is refused. */
  void told(CallerTime time, long now) {
    if (time instanceof CallerTime.Limit next) {
      limit = Optional.of(next);
    } else if (time instanceof CallerTime.Closing closing) {
      closesAt = OptionalLong.of(now + TimeUnit.MILLISECONDS.toNanos(closing.inMillis()));
    }
  }

  /** For the request that arrives now. On the thread of the transport. */
  Optional<CallerTime.Limit> limit() {
    return limit;
  }

  OptionalLong closesAt() {
    return closesAt;
  }

  void addOwed(int requests) {
    owed += requests;
  }

  /** Whether it waits for something that a quick node would answer at once. */
  boolean isOwedAnswer() {
    return owed > 0 || sessions.values().stream().anyMatch(SessionReplies::isUnanswered);
  }

  Set<Object> queries() {
    return queries;
  }

  /** Only so can a client tell its own slow query from a node that hangs. */
  boolean isInQuery() {
    return !queries.isEmpty();
  }

  /** Whether the client reads these members and lacks them; from now on they count as told. */
  boolean learns(ClientMessage.Members members) {
    if (!greeted || members.equals(told)) {
      return false;
    }
    told = members;
    return true;
  }

  /** The connection is closed, which a busy loop learns much later. May be called on any thread. */
  void disconnected() {
    gone = true;
  }

  boolean isDisconnected() {
    return gone;
  }

  boolean isOpen() {
    return open;
  }

  /** Closes the connection; nothing more is sent. */
  void close() {
    open = false;
    replies.clear();
    replyBytes = 0;
  }

  /**
   * Adds a reply, which is sent at the end of the turn. Returns whether it is the first one of this
   * turn.
   */
  boolean reply(ClientMessage message) {
    replies.add(message);
    replyBytes += message.size();
    return replies.size() == 1;
  }

  void sendReplies() {
    link.sendAll(greeted ? ResultRuns.join(replies) : replies);
    replies.clear();
    sentBytes += replyBytes;
    replyBytes = 0;
  }

  /** Bytes of answers that the client has not received yet. */
  long unsent() {
    return open ? replyBytes + link.waiting() : 0;
  }

  /** Whether the client has received nothing for long although answers wait. */
  boolean doesNotRead(long now) {
    return reader.doesNotRead(sentBytes - link.waiting(), unsent(), now);
  }
}
