package io.synod.client.core;

import io.synod.api.message.ClientMessage;
import io.synod.api.message.ClientMessage.ChannelState;
import io.synod.api.transport.ClientReceiver.ClientLink;
import io.synod.api.transport.PeerAddress;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * The client of one group: an ordinary core, whose connections are channels. Without requests it
 * keeps its channel, but has no timer and sends nothing.
 */
final class GroupLine implements Connector {
  private final String name;
  private final Groups groups;
  private final GroupRoute route;
  private final ClientCore core;
  private Optional<Channel> channel = Optional.empty();
  /** Of the group that the session belongs to; 0 until a host has named one. */
  private long generation;
  private boolean resting;

  GroupLine(String name, Groups groups) {
    this.name = name;
    this.groups = groups;
    this.route = groups.newRoute();
    this.core = groups.newCore(route, this);
  }

  String name() {
    return name;
  }

  /** The core, for an event. */
  ClientCore touch(long now) {
    if (resting) {
      resting = false;
      core.resume(now);
    }
    groups.due(this);
    return core;
  }

  /** Does what is due. Returns when to call again; empty if only an event can give it work. */
  OptionalLong act(long now) {
    if (!core.isIdle() && isOpen() && route.improve()) {
      core.leave();
    }
    if (!core.isIdle()) {
      core.act(now);
    }
    resting = core.isIdle();
    return resting ? OptionalLong.empty() : OptionalLong.of(core.nextTime(now));
  }

  void closing(long until) {
    core.closing(until);
    if (!core.isIdle()) {
      groups.due(this);
    }
  }

  boolean isIdle() {
    return core.isIdle();
  }

  /** Without a channel, an idle line has no session, and nothing else that is worth keeping. */
  boolean isOpen() {
    return channel.isPresent() && channel.get().open;
  }

  void close() {
    core.close();
    channel.ifPresent(Channel::close);
  }

  @Override
  public void connect(PeerAddress host, long attempt) {
    channel.ifPresent(Channel::close);
    HostConnection connection = groups.hosts().connection(host, groups.now());
    channel = Optional.of(new Channel(connection, attempt));
    connection.open(channel.get().number, name, channel.get());
  }

  /** Its events count only as long as the core has not turned to another attempt. */
  private final class Channel implements ClientLink, HostConnection.Channel {
    private final HostConnection connection;
    private final long attempt;
    private final long number = groups.newChannel();
    private final long askedAt = groups.now();
    private boolean open;

    Channel(HostConnection connection, long attempt) {
      this.connection = connection;
      this.attempt = attempt;
    }

    @Override
    public void onState(ChannelState state, long now) {
      if (state.kind() == ChannelState.Kind.NO_GROUP) {
        onRefused(state.reason(), now);
      } else if (state.generation() < generation) {
        onLost(state.generation() == 0 ? state.reason()
            : "it has not heard that " + name + " was deleted and created again", now);
      } else {
        located(state, now);
      }
    }

    private void located(ChannelState state, long now) {
      if (state.generation() > generation) {
        // Another group has sessions of the same numbers.
        touch(now).endSession("the group " + name + " was deleted and created again");
        generation = state.generation();
      }
      route.told(groups.hosts().usable(state.hosts()));
      if (state.kind() != ChannelState.Kind.OPEN) {
        onLost(state.reason(), now);
      } else if (!open) {
        open = true;
        touch(now).connected(attempt, this, now);
      }
    }

    @Override
    public void onMessage(ClientMessage message, long now) {
      touch(now).message(attempt, message, now);
    }

    @Override
    public void onBytes(boolean ofLargeAnswer, long now) {
      if (ofLargeAnswer && !resting) {
        core.part(attempt, now);
      } else {
        core.alive(attempt, now);
      }
    }

    @Override
    public void onLost(String reason, long now) {
      close();
      if (core.isIdle()) {
        touch(now).leave();
      } else {
        touch(now).disconnected(attempt, reason, now);
      }
    }

    /** A later request may be for a group that was created meanwhile, so it asks again. */
    @Override
    public void onRefused(String reason, long now) {
      close();
      touch(now).refuse(reason, askedAt);
      core.leave();
    }

    @Override
    public void send(ClientMessage message) {
      connection.send(new ClientMessage.InChannel(number, message));
    }

    @Override
    public long waiting() {
      return connection.waiting();
    }

    @Override
    public void close() {
      open = false;
      connection.close(number);
    }
  }
}
