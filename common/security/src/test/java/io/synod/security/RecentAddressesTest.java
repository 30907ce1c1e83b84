package io.synod.security;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RecentAddressesTest {
  private static final String NAME = "db.test";
  private static final String FIRST = "127.0.0.11";
  private static final String MOVED = "127.0.0.12";
  private static final String OF_DNS = "127.0.0.13";

  @TempDir
  private Path directory;
  private final List<String> asked = new ArrayList<>();

  /** The name service has one address for the name as it is written, and one for all others. */
  private List<String> recent(String hostsFile, String asWritten, String otherwise)
      throws IOException {
    Path hosts = directory.resolve("hosts");
    if (hostsFile != null) {
      Files.writeString(hosts, hostsFile);
    }
    return RecentAddresses.of(NAME, name -> {
      asked.add(name);
      String address = name.equals(NAME) ? asWritten : otherwise;
      if (address == null) {
        throw new UnknownHostException(name);
      }
      return List.of(new InetSocketAddress(address, 1));
    }, hosts, TimeUnit.SECONDS.toNanos(2)).stream().map(InetSocketAddress::getHostString).toList();
  }

  @Test
  void aNameInTheHostsFileIsAskedOnlyAsItIsWritten() throws IOException {
    assertThat(recent("::1 localhost\n\n " + FIRST + "\tdb " + NAME + "# pinned", FIRST, OF_DNS))
        .containsExactly(FIRST);
    assertThat(asked).containsExactly(NAME);
  }

  @Test
  void aChangeOfTheHostsFilePassesByTheCache() throws IOException {
    assertThat(recent(MOVED + " " + NAME, FIRST, MOVED)).containsExactly(MOVED);
  }

  @Test
  void aNewLineOfTheHostsFilePassesByACachedFailure() throws IOException {
    assertThat(recent(FIRST + " " + NAME, null, FIRST)).containsExactly(FIRST);
  }

  @Test
  void dnsDoesNotAnswerForANameWhoseLineHasChanged() throws IOException {
    assertThat(recent(MOVED + " " + NAME, FIRST, OF_DNS)).containsExactly(FIRST);
  }

  @ParameterizedTest
  @CsvSource(value = {"none", "'# 127.0.0.11 db.test'", "127.0.0.11 db.tests",
      "localhost db.test"}, nullValues = "none")
  void aNameOfDnsPassesByTheCache(String hostsFile) throws IOException {
    assertThat(recent(hostsFile, FIRST, OF_DNS)).containsExactly(OF_DNS);
  }

  @ParameterizedTest
  @CsvSource({"192.0.2.1, 1", "n1, 2", "db-1, 4", "synod-0.synod-nodes, 15"})
  void theSpellingsOfANameShareTheTimeForWhichTheJdkCaches(String name, int expected) {
    List<String> spellings = LongStream.range(0, 30)
        .mapToObj(second -> RecentAddresses.spelling(name, TimeUnit.SECONDS.toNanos(second)))
        .distinct().toList();

    assertThat(spellings).hasSize(expected).allMatch(name::equalsIgnoreCase);
  }
}
