package io.synod.commands.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.synod.commands.cli.CommandFailedException;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A download ends although the connection stays open. */
@Timeout(60)
class DownloadTest {
  private static final Duration SILENCE = Duration.ofMillis(600);

  private final ByteArrayOutputStream received = new ByteArrayOutputStream();

  private static ServerSocket listen() throws IOException {
    return new ServerSocket(0, 50, InetAddress.getByName("127.0.0.1"));
  }

  private static AdminClient clientOf(ServerSocket port) {
    return AdminClient.of("127.0.0.1:" + port.getLocalPort());
  }

  @Test
  void aNodeThatNeverAnswersIsNamed() throws IOException {
    try (ServerSocket frozen = listen()) {
      assertThatThrownBy(() -> clientOf(frozen).download("/backup", received, SILENCE))
          .isInstanceOf(CommandFailedException.class)
          .hasMessageContaining(":" + frozen.getLocalPort() + ": no sign of life");
    }
  }

  @Test
  void aNodeThatStopsInTheMiddleIsNoticed() throws Exception {
    try (ServerSocket port = listen()) {
      FutureTask<Long> download = new FutureTask<>(
          () -> clientOf(port).download("/backup", received, SILENCE.multipliedBy(3)));
      new Thread(download).start();
      try (Socket connection = port.accept()) {
        connection.getOutputStream().write("HTTP/1.1 200 OK\r\nContent-Length: 9\r\n\r\nhalf"
            .getBytes(StandardCharsets.US_ASCII));

        assertThatThrownBy(download::get).hasMessageContaining("has sent nothing for");
        assertThat(received.toString(StandardCharsets.US_ASCII)).isEqualTo("half");
      }
    }
  }
}
