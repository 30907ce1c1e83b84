package io.synod.api.model;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.synod.api.membership.Seat;
import java.net.URI;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Members with sites. */
class SitePathTest {
  private static Member member(String text) {
    Seat seat = Seat.parse(text);
    return new Member(seat.id(), Incarnation.FIRST_STORE, seat.acceptor(), seat.role());
  }

  private static Configuration of(String members) {
    return new Configuration(
        Stream.of(members.split(" ")).map(SitePathTest::member).toList(), "majority");
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      eu/n1@h:1                         | eu   | node://h:1
      eu/a/n1@[::1]:1=learner           | eu/a | node://[::1]:1
      ap/w@s3://bucket/key?a=b=auxiliary| ap   | s3://bucket/key?a=b
      1/d@jdbc:h2:file:/a;password=x#y  | 1    | jdbc:h2:file:/a;password=x#y
      """)
  void aCopyOfTheComponentsKeepsTheSiteAndTheAddress(String text, String site, URI address) {
    Member copy = member(text);
    assertThat(copy.site()).contains(site);
    assertThat(copy.address()).isEqualTo(address);
    assertThat(copy.displayAddress()).doesNotContain("site");
    assertThat(Seat.of(copy)).hasToString(text);
    assertThat(Seat.of(copy).in("us").in(site)).isEqualTo(Seat.parse(text));
  }

  @ParameterizedTest
  @ValueSource(strings = {"/n1@h:1", "eu//n1@h:1", "eu/a/b/n1@h:1", "e u/n1@h:1", "../n1@h:1"})
  void aMalformedSiteIsRefusedWithAnExample(String text) {
    assertThatThrownBy(() -> Seat.parse(text)).hasMessageContaining("eu/a/n1@host:7371");
  }

  @Test
  void allAcceptorsHaveSitesOfOneDepthOrNone() {
    assertThat(of("eu/a@a:1 us/b@b:1 c@c:1=learner").validationError()).isEmpty();
    assertThat(of("a@a:1 eu/b@b:1=learner").validationError()).isEmpty();
    assertThat(of("eu/a@a:1 us/b@b:1 c@c:1").validationError().orElseThrow())
        .contains("c has no site", "as in eu/c@c:1");
    assertThat(of("eu/a@a:1 us/x/b@b:1 ap/y/c@c:1").validationError().orElseThrow())
        .startsWith("a has the site eu");
  }

  @Test
  void anotherSiteIsNoOtherAddressButMakesOtherQuorums() {
    assertThat(of("eu/a@h:1 us/b@h:1").validationError().orElseThrow()).contains("same address");
    assertThat(of("eu/a@a:1 us/b@b:1").sameQuorums(of("eu/a@x:1 us/b@y:1"))).isTrue();
    assertThat(of("eu/a@a:1 us/b@b:1").sameQuorums(of("eu/a@a:1 eu/b@b:1"))).isFalse();
  }
}
