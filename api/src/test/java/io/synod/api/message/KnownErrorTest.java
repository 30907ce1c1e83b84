package io.synod.api.message;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class KnownErrorTest {
  /** These texts are those of 8ba12e97. Do not adapt them to a new wording. */
  @ParameterizedTest
  @CsvSource(delimiter = '|', quoteCharacter = '"', value = {
      "NO_SPACE | the disk of n1 is almost full (refused for lack of space)",
      "TLS_REQUIRED | the node that listens requires TLS, but the caller has no synod.keys; a"
          + " cluster changes to or from TLS with synod.security = mixed (docs/swaps.md)",
      "TLS_UNKNOWN | the caller uses TLS, but the node that listens has no synod.keys; a"
          + " cluster changes to or from TLS with synod.security = mixed (docs/swaps.md)",
      "TLS_FAILED | TLS failed: Received fatal alert: certificate_unknown",
      "OTHER_TRANSPORT | n1 listens with the transport shm, but n2 calls with netty. Give all nodes"
          + " the same synod.transport; during a change with synod.transport.second this is"
          + " expected (docs/swaps.md)",
      "NOT_A_MEMBER | n4 is no member of the cluster, as far as n1 knows",
      "NAME_IN_USE | n1 is connected to another process named n2, and refuses this one",
      "UNKNOWN_CHANGE | unknown kind of change 'variant'",
      "UNKNOWN_PATH | there is no /backup/cut; known paths: /status",
      "NEEDS_GROUP | this is a host of many groups: name one with --group",
      "NO_STATE_STREAM | the position is of cluster '(state 1)', but this is 'orders'. Begin again"
          + " with a copy of the state",
      "UNDECODABLE | the bytes are no Command of this application",
      "LEASED | clients may have cached what this command changes: submit it with a TypedClient or"
          + " a LeaseClient, which revoke their leases",
      "OTHER | (refused for lack of space) is what an application may write, too"})
  void theTextsOfEarlierReleasesAreDecoded(KnownError error, String text) {
    assertThat(KnownError.of(text)).isEqualTo(error);
    assertThat(text).contains(error.words());
  }
}
