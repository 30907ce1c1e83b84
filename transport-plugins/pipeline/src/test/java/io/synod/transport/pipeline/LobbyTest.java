package io.synod.transport.pipeline;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.channel.Channel;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.embedded.EmbeddedChannel;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class LobbyTest {
  private final Lobby lobby = new Lobby(4);
  private final List<Channel> all = new ArrayList<>();

  private Channel enter() {
    Channel channel = new EmbeddedChannel(new ChannelInboundHandlerAdapter());
    lobby.enter(channel);
    all.add(channel);
    return channel;
  }

  @Test
  void aCrowdDisplacesOnlyItsOwnOldestConnections() {
    lobby.leave(enter());
    lobby.serves(enter());
    IntStream.range(2, 20).forEach(i -> enter());
    assertThat(all.stream().filter(Channel::isOpen).map(all::indexOf))
        .containsExactly(0, 1, 17, 18, 19);
    all.forEach(Channel::close);
  }
}
