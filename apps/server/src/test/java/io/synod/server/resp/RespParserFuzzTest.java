package io.synod.server.resp;

import io.netty.buffer.Unpooled;
import io.synod.testkit.fuzz.Fuzz;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class RespParserFuzzTest {
  private static final List<byte[]> REQUESTS = Stream.of(
      "*3\r\n$3\r\nSET\r\n$1\r\nk\r\n$5\r\nvalue\r\n", "PING\r\n", "*1\r\n$4\r\nPING\r\n",
      "SET k v\r\nGET k\r\n", "*2\r\n$3\r\nGET\r\n$0\r\n\r\n*1\r\n$4\r\nEXEC\r\n")
      .map(text -> text.getBytes(StandardCharsets.US_ASCII)).toList();

  @Test
  void anyBytesAreRequestsOrAProtocolError() throws Exception {
    new Fuzz(1, REQUESTS).check(30_000, input -> {
      RespParser parser = new RespParser(64);
      var in = Unpooled.wrappedBuffer(input);
      RespParser.Found found = parser.next(in);
      while (found != RespParser.Found.MORE) {
        if (found == RespParser.Found.REQUEST) {
          parser.consume(in);
        }
        found = parser.next(in);
      }
    }, ProtocolException.class);
  }
}
