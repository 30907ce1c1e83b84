package io.synod.transport.shm;

import io.synod.api.model.Release;
import io.synod.api.transport.PeerAddress;
import io.synod.legacy.OldFiles;
import io.synod.legacy.OldHandshake;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * Creates the ring of an {@link OutboundRing} when it is first needed. It observes the peer's file
 * {@code listener} and creates another ring after a restart of the peer. The transport's thread
 * only.
 */
final class RingConnector {
  private static final long PAUSE = TimeUnit.MILLISECONDS.toNanos(100);
  private static final long FULL_PAUSE = TimeUnit.SECONDS.toNanos(1);
  /** A running node records fifty times a second that it is alive. */
  private static final long AWAY = TimeUnit.SECONDS.toNanos(1);

  private final ShmContext context;
  private final OutboundRing out;
  private final PeerAddress own;
  private PeerAddress called;
  private MappedFile listenerFile;
  private SharedFileHeader listener;
  private Ring ring;
  private boolean read;
  private boolean paused;
  private long resumeAt;

  RingConnector(ShmContext context, OutboundRing out, PeerAddress own) {
    this.context = context;
    this.out = out;
    this.own = own;
  }

  OutboundRing out() {
    return out;
  }

  void maintain(long now) {
    if (ring != null) {
      watch(now);
    } else if (out.isWanted() && (!paused || now - resumeAt >= 0)) {
      paused = false;
      connect(now);
    }
  }

  private void connect(long now) {
    called = out.address();
    Path path = ListenerDirectory.listenerFile(context.shared(), called);
    out.incompatibility(Files.exists(path.resolveSibling(OldFiles.SHARED_MEMORY_LISTENER))
        ? Optional.of(Release.current().cannotTalk(
            context.run().endpoint().self(), out.peer(), OldHandshake.RELEASE)
            + ". Upgrade the older one (docs/compatibility.md)")
        : Optional.empty());
    try {
      listenerFile = MappedFile.open(path);
      listener = SharedFileHeader.read(listenerFile, SharedFileHeader.LISTENER);
      if (listener.ended() || listener.silentNanos(now) > AWAY) {
        unreachable("nobody answers at " + path + " since " + listener.process(), now, PAUSE);
        return;
      }
      // The new ring would replace the one through which this node writes to that other member.
      if (!listener.owner().equals(out.peer())
          && listener.cluster().equals(context.run().endpoint().cluster())) {
        refused(otherNode(), now);
        return;
      }
      Path place = ListenerDirectory.ring(context.shared(), called, own);
      Ring made = Ring.create(place, context.run(), context.capacity(), listener, out.peer());
      if (out.through(made)) {
        ring = made;
        read = false;
      } else {
        made.end();
      }
    } catch (NoSuchFileException e) {
      unreachable(
          out.incompatibility().orElse("no node of this host has opened " + path + ". Start "
              + out.peer() + " if it is down; else check that it has the same synod.transport and "
              + ShmTransportPlugin.DIRECTORY.key()), now, PAUSE);
    } catch (IOException e) {
      unreachable(ListenerDirectory.why(e), now, e instanceof CorruptFileException ? PAUSE
          : FULL_PAUSE);
    }
  }

  private void unreachable(String why, long now, long pause) {
    context.log()
        .warn("unreachable", out.peer(), context.name() + " cannot reach " + out.peer() + " at "
            + called + ", keeps trying: " + why);
    leave(now, pause);
  }

  private void watch(long now) {
    if (out.isBroken() || !called.equals(out.address()) || listener.ended()) {
      leave(now, 0);
      return;
    }
    switch (ring.header().verdict()) {
      case NONE, READS -> reading(now);
      case OTHER_CLUSTER -> refused("it belongs to cluster '" + listener.cluster()
          + "', this node to cluster '" + context.run().endpoint().cluster() + "'", now);
      case NOT_A_PEER -> refused(
          context.run().endpoint().self() + " is not a peer of " + listener.owner(), now);
      case NOT_ME -> refused(otherNode(), now);
      case BROKEN -> refused("it has stopped reading " + ring.file().path(), now);
    }
  }

  private String otherNode() {
    return "'" + listener.owner() + "' answers there, not " + out.peer();
  }

  private void reading(long now) {
    if (!ring.inPlace()) {
      refused(ring.file().path() + " was removed, replaced or cut", now);
      return;
    }
    if (listener.silentNanos(now) > AWAY) {
      unreachable("no sign that it is alive from " + listener.process(), now, PAUSE);
      return;
    }
    if (!read && ring.header().verdict() == SharedFileHeader.Verdict.READS) {
      read = true;
      out.open();
    }
  }

  private void refused(String why, long now) {
    context.log()
        .warn("refused", out.peer(), context.name() + " is refused by " + out.peer() + " at "
            + called + ": " + why);
    leave(now, PAUSE);
  }

  private void leave(long now, long pause) {
    close();
    if (pause > 0) {
      paused = true;
      resumeAt = now + pause;
      out.takes(false);
    }
  }

  /** Leaves the ring and closes the file {@code listener}. */
  void close() {
    ring = null;
    listener = null;
    out.leave();
    if (listenerFile != null) {
      listenerFile.close();
      listenerFile = null;
    }
  }
}
