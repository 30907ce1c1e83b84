package io.synod.storage.jdbc;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URI;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class JdbcAddressTest {
  @ParameterizedTest
  @ValueSource(strings = {
      "jdbc:h2:/data/d1", "jdbc:h2:./d1;AUTO_SERVER=TRUE", "jdbc:h2:tcp://host/d1",
      "jdbc:postgresql://host/d1", "jdbc:postgresql://host:5432/d1?currentSchema=s&ssl=true"})
  void validAddresses(String url) {
    assertThat(JdbcAddress.validationError(URI.create(url))).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
      "jdbc:oracle:thin:@host/d1, expected jdbc:postgresql",
      "jdbc:h2:mem:d1, exists once for each process",
      "jdbc:postgresql://host:port/d1, expected jdbc:postgresql",
      "jdbc:postgresql:d1, expected jdbc:postgresql",
      "'jdbc:postgresql://one,two/d1', expected jdbc:postgresql",
      "JDBC:H2:/d1, expected jdbc:postgresql",
      "jdbc:h2:zip:/d1.zip!/d1, expected jdbc:postgresql",
      "jdbc:h2:~/d1, expected jdbc:postgresql",
      "jdbc:h2:/d1;INIT=RUNSCRIPT/**/FROM/**/'/x', INIT",
      "jdbc:h2:/d1;AUTO_SERVER=TRUE;init=x, init",
      "jdbc:h2:/d1;%49NIT=x, %49NIT",
      "jdbc:h2:tcp://host/d1;TRACE_LEVEL_FILE=4, TRACE_LEVEL_FILE",
      "'jdbc:h2:/d1;SCHEMA=(SELECT(1))', SCHEMA",
      "jdbc:h2:/d1;;, the parameter ''",
      "jdbc:postgresql://host/d1?socketFactory=org.x.Y&socketFactoryArg=z, socketFactory",
      "jdbc:postgresql://host/d1?user=u&loggerFile=/x, loggerFile",
      "jdbc:postgresql://host/d1?sslfactory=x, sslfactory",
      "jdbc:postgresql://host/d1?USER=x, USER",
      "jdbc:postgresql://host/d1?%73ocketFactory=x, %73ocketFactory"})
  void invalidAddresses(String url, String why) {
    assertThat(JdbcAddress.validationError(URI.create(url))).hasValueSatisfying(
        error -> assertThat(error).contains(why));
  }

  @ParameterizedTest
  @CsvSource({
      "jdbc:h2:/data/x/../d1;USER=u, /data/d1", "jdbc:h2:file:/d1, /d1",
      "jdbc:h2:tcp://host/d1, host:9092", "jdbc:postgresql://host/d1?user=u, host:5432",
      "jdbc:postgresql://[::1]:99/d1, [::1]:99"})
  void theServerIsFoundInTheUrl(String url, String server) {
    assertThat(JdbcAddress.of(URI.create(url)).server()).isEqualTo(server);
  }

  @Test
  void messagesContainNoPassword() {
    assertThat(JdbcAddress.of(URI.create(
        "jdbc:postgresql://host/d1?user=u&password=secret&ssl=true")).place())
        .isEqualTo("jdbc:postgresql://host/d1?user=u&password=***&ssl=true");
    assertThat(JdbcAddress.masked("no postgresql://u:secret@host/d1\n there"))
        .isEqualTo("no postgresql://u:***@host/d1 there");
  }

  @Test
  void theLoginInTheUrlOverridesTheSettings() {
    assertThat(JdbcAddress.of(URI.create("jdbc:h2:/d1")).login("u", "p"))
        .containsEntry("user", "u").containsEntry("password", "p");
    assertThat(JdbcAddress.of(URI.create("jdbc:h2:/d1;USER=x;PASSWORD=y")).login("u", "p"))
        .isEmpty();
    assertThat(JdbcAddress.of(URI.create("jdbc:h2:/d1")).login("", "")).isEmpty();
  }
}
