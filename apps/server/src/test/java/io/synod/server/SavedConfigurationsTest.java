package io.synod.server;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.synod.runtime.config.InvalidConfigurationException;
import io.synod.testkit.fuzz.Fuzz;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.junit.jupiter.api.parallel.Resources;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Configuration files as people write them and as their editors save them. */
@Tag("slow")
class SavedConfigurationsTest {
  private static final String NODE =
      "synod.node: n1\r\nsynod.members: n1@127.0.0.1:7371\r\nsynod.data: d\r\n";

  @TempDir Path directory;

  @ParameterizedTest
  @ValueSource(strings = {"4829105e7731", "012345", "0x1F4A", "12e345", "yes", "off", "1_000_000",
      "12:34:56", "2026-01-15", "1.10", ".inf", "+1", "~/x", "$x", "a#b", "<<", "="})
  void aYamlValueWithoutQuotesIsTheTextAsWritten(String text) throws Exception {
    SavedFile file = file("yaml", "synod.admin.token: " + text);

    assertThat(file.value("synod.admin.token")).isEqualTo(text);
    assertThat(file.read().warnings()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
      properties | synod.resp.listen =                   | resp.listen    | ``
      yaml       | synod.admin.listen:                   | admin.listen   | ``
      json       | "synod.resp.listen": ""               | resp.listen    | ``
      json       | "synod.resp.password": null           | resp.password  | ``
      json       | "synod.resp.password": 1e5            | resp.password  | 1e5
      json       | "synod.data": "\\/a//b" // c¶/* d */  | data           | /a//b
      yaml       | synod:¶  storage:¶  resp:¶  # none    | storage        | file
      yaml       | synod.abd.completion: off¶synod.variant: abd | abd.completion | off
      yaml       | synod.cluster: &c a¶synod.admin.token: *c | admin.token | a
      yaml       | synod:¶  <<: {cluster: a}¶  cluster: b¶--- | cluster   | b
      json       | "synod.members": "n1@localhost:1,\\n\\tn2@localhost:2" | node | n1
      json       | "synod.cluster"¶\t:¶\t"a"             | cluster        | a
      yaml       | synod.admin.hosts: [1.10, no]         | admin.hosts    | 1.10,no
      properties | synod.admin.hosts = a,\\¶  # c¶  b    | admin.hosts    | a,b
      properties | synod.cluster\u00a0= a                | cluster        | a
      properties | synod.data = ~/d                      | data           | /srv/anna/d
      yaml       | synod.data: $HOME/d                   | data           | /srv/anna/d
      json       | "synod.data": "${HOME}/d"             | data           | /srv/anna/d
      properties | synod.data = ${HOME:-/none}/d         | data           | /srv/anna/d
      properties | synod.data = ${NONE:-${HOME}}/d       | data           | /srv/anna/d
      properties | synod.data = a$b/d                    | data           | a$b/d
      properties | synod.data = C:\\\\new\\\\n1          | data           | C:\\new\\n1
      properties | synod.data = C:\\synod\\data          | data           | C:\\synod\\data
      properties | synod.resp.password = x9$${k2}z       | resp.password  | x9${k2}z
      properties | synod.storage = RocksDB               | storage        | rocksdb
      properties | synod.election = Sloppy               | election       | round-trip
      properties | synod.variant = Paxos                 | consensus      | classic
      properties | synod.votes.to = ALL                  | votes.to       | all
      """)
  void anOrdinaryFileIsReadAsItIsMeant(String format, String lines, String key, String value)
      throws Exception {
    SavedFile file = file(format, lines);

    assertThat(file.value("synod." + key)).isEqualTo(value);
    assertThat(file.read().warnings()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      snapshot.every-bytes    | 96M   | 96Mi, 96 MiB, 96mb, 96 megabytes, 98_304K, 100663296 bytes
      snapshot.every-bytes    | 1536M | 1.5G, 0x60000000, 1610612736B
      snapshot.every-bytes    | 1048576M | 1T, 1TiB
      snapshot.every          | 5400s | 1.5h, 1h30m, 1h 30min, 90 minutes, PT1H30M, 5400000MS
      snapshot.every          | 0s    | 0, 0ms
      replication.max-waiting | 100   | +100, 1e2, 100.0, 0x64, 1_00
      storage.new-incarnation | true  | yes, On, 1, TRUE
      diskless.auto-rejoin    | false | no, OFF, 0
      """)
  void usualSpellingsAreAccepted(String key, String value, String spellings) throws Exception {
    for (String text : spellings.split(", ")) {
      for (String format : List.of("properties", "yaml")) {
        assertThat(file(format, "synod." + key + ": " + text).value("synod." + key)).as(text)
            .isEqualTo(value);
      }
    }
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
      properties | resp.password = "s3cret"     | "s3cret"     | the quotes
      properties | data = "/var/lib/d"          | "/var/lib/d" | the quotes
      properties | cluster = 'shop'             | 'shop'       | the quotes
      properties | resp.password = s3cret  # me | s3cret  # me | # begins no comment here
      properties | cluster = shop # live        | shop # live  | # begins no comment here
      properties | data = /var/d   # SSD        | /var/d   # SSD | # begins no comment here
      properties | data = d/n1\u00a0            | d/n1\u00a0   | no-break space
      yaml       | cluster: a\u200bb            | a\u200bb     | invisible character (U+200B)
      properties | resp.password = $HOME        | $HOME        | ${env:NAME}
      properties | data = C:\\users\\new        | C:\\users\\new | backslash
      properties | resp.password = s3cret\\     | s3cret\\     | backslash
      properties | cluster =                    | synod        | is empty
      properties | security =                   | required     | is empty
      yaml       | broadcast.window:            | 16           | is empty
      yaml       | broadcast.window: 010        | 10           | read this as '8'
      yaml       | resp.max-outstanding: 1:30   | 90           | read this as '90'
      yaml       | cluster: no                  | no           | read this as 'false'
      yaml       | resp.password: s3cret #x     | s3cret       | # begins a comment
      """)
  void aDoubtfulValueCausesAWarning(String format, String line, String value, String cause)
      throws Exception {
    String key = "synod." + line.split("[ :]")[0];
    SavedFile file = file(format, "synod." + line);

    assertThat(file.value(key)).isEqualTo(value);
    assertThat(file.read().warnings()).singleElement().asString()
        .contains(key + ": ", cause).containsPattern(format + ":[34]: ").doesNotContain("s3cret");
  }

  @Test
  void bothPartsOfASectionCount() throws Exception {
    SavedFile file = file("yaml",
        "synod:¶  resp:¶    password: s3cret¶  resp:¶    threads: 2¶synod:¶  storage: rocksdb");

    assertThat(file.value("synod.resp.password")).isEqualTo("s3cret");
    assertThat(file.value("synod.resp.threads")).isEqualTo("2");
    assertThat(file.read().warnings()).hasSize(2).first().asString()
        .contains(":7: synod.resp is given twice");
  }

  @Test
  void aBackslashAtTheEndDoesNotSwallowTheNextKey() throws Exception {
    SavedFile file = file("properties", "synod.data = C:\\Synod\\¶synod.resp.password = s3cret");

    assertThat(file.value("synod.data")).isEqualTo("C:\\Synod\\");
    assertThat(file.value("synod.resp.password")).isEqualTo("s3cret");
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
      yaml       | synod.resp.password: &s3cret       | 4 | in quotes
      yaml       | synod.resp.password: *s3cret       | 4 | in quotes
      yaml       | synod.resp.password: !s3cret       | 4 | in quotes
      yaml       | synod.resp.password: !!s3cret      | 4 | in quotes
      yaml       | synod.resp.password: #s3cret       | 4 | in quotes
      yaml       | synod.resp.password: @s3cret       | 4 | in quotes
      yaml       | synod.resp.password: {s3cret}      | 4 | in quotes
      yaml       | synod.resp.password: [s3cret]      | 4 | in quotes
      yaml       | synod.resp.password: s3cret: x     | 4 | in quotes
      yaml       | synod.resp.password: null          | 4 | in quotes
      yaml       | synod.resp.password: "s3cret¶a: b  | 4 | not closed
      yaml       | synod.resp.password: "s3cret\\q"   | 4 | backslash
      yaml       | synod.resp.password = s3cret       | 4 | a colon
      yaml       | synod.resp:¶  password:s3cret      | 4 | a colon and a blank
      yaml       | synod.resp:¶\tpassword: s3cret     | 5 | a tab
      yaml       | synod.data: "D:\\temp\\n1"         | 3 | backslash
      yaml       | synod.cluster:\u00a0a¶b: c         | 4 | no-break space
      yaml       | synod.cluster: {{ name }}          | 4 | templates
      yaml       | a: &a¶  b: *a                      | 4 | alias
      yaml       | ---¶synod.cluster: a               | 5 | second document
      json       | "synod.admin.token": "s3cret"¶"a": 1 | 5 | comma
      json       | "synod.members": [{"id": "n1"}]    | 3 | synod.members: takes a value
      properties | synod.data = C:\\synod\\n1         | 3 | backslash
      properties | synod.data = ~anna/d               | 3 | home directory
      properties | synod.data = $NONE/d               | 3 | NONE is not set
      properties | synod.storage = a synod.admin.token = s3cret | 4 | a line of its own
      yaml       | synod.storage: "a¶  password: s3cret" | 4 | check the quotes
      properties | synod.resp.password = s3cret\u2028x | 4 | line separator
      properties | synod.jdbc.user = OFFICE\\tom      | 4 | backslash
      properties | synod.keys = nowhere               | 4 | ca.crt is missing
      properties | synod.cluster = a\\nb              | 4 | line break
      properties | synod.resp.password = s3cret\\tx   | 4 | backslash
      properties | synod.resp.password = a${s3cret}   | 4 | $${
      properties | synod.resp.password =¶s3cret       | 5 | in the same line
      properties | synod.resp.password-s3cret         | 4 | unknown key
      properties | synod.broadcast.window = 8 # s     | 4 | # begins no comment here
      properties | synod.broadcast.window = 1.000     | 4 | whole number
      properties | synod.snapshot.every = 5           | 4 | its unit
      properties | SYNOD_CLUSTER = a                  | 4 | did you mean synod.cluster?
      properties | synod.members = n1@a:1 n2@a:2      | 3 | commas
      properties | synod.members = n1@a:1;n2@a:2      | 3 | commas
      properties | synod.members = n1@a:1,d@jdbc:h2:x;password=a s3cret | 3 | not a valid URI
      properties | synod.members = n1@a:1,d@jdbc:h2:x;password=a,s3cret | 3 | comma
      properties | include = c.properties             | 4 | includes itself
      """)
  void aRefusalNamesLineAndCauseButNoSecret(String format, String lines, int line, String cause)
      throws Exception {
    assertThat(file(format, lines).refusal()).contains("c." + format + ":" + line + ": ", cause)
        .doesNotContain("s3cret");
  }

  @Test
  void aFaultOfAValueThatIsOverriddenDoesNotCount() throws Exception {
    assertThat(file("yaml", "synod.resp.password: null").with("SYNOD_RESP_PASSWORD", "p")
        .value("synod.resp.password")).isEqualTo("p");
  }

  @Test
  void aPasswordFromAVariableMayLookLikeAReference() throws Exception {
    assertThat(file("properties", "synod.resp.password = ${PW:-}").with("PW", "a${b}c")
        .value("synod.resp.password")).isEqualTo("a${b}c");
  }

  @ParameterizedTest
  @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
  void everyFormatMayHaveEveryUnicodeEncoding(String encoding) throws Exception {
    String lines = NODE + "synod.cluster: Zürich€\r\n";
    String json = "{" + lines.replaceAll("(.+): (.+)", "\"$1\": \"$2\",") + "}";
    for (String format : List.of("properties", "yaml", "json")) {
      for (String mark : List.of("", "\ufeff")) {
        String text = mark + (format.equals("json") ? json : lines);
        assertThat(saved(format, text, Charset.forName(encoding)).value("synod.cluster"))
            .isEqualTo("Zürich€");
      }
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"properties", "yaml"})
  void onlyLinesThatAreNotUtf8AreTakenForWindows1252(String format) throws Exception {
    String mixed = NODE + "# für\nsynod.cluster: " + new String("Zü".getBytes(UTF_8), ISO_8859_1);
    SavedFile file = saved(format, mixed + "\nsynod.resp.password: pä\u0080", ISO_8859_1);

    assertThat(file.value("synod.cluster")).isEqualTo("Zü");
    assertThat(file.value("synod.resp.password")).isEqualTo("pä€");
    assertThat(file.read().warnings()).singleElement().asString().contains(":6: ", "UTF-8");
  }

  @Test
  void aFileAboveALimitIsRefusedWithAShortMessage() throws Exception {
    SavedFile multiplied = file("properties", "synod.cluster = ${V0}");
    StringBuilder aliases = new StringBuilder("a0: &a0 [x, x, x]");
    for (int i = 0; i < 15; i++) {
      multiplied.with("V" + i, ("${V" + (i + 1) + ":-}").repeat(9));
      aliases.append("¶a%2$d: &a%2$d [*a%1$d, *a%1$d, *a%1$d]".formatted(i, i + 1));
    }

    assertThat(multiplied.refusal()).contains("too many references");
    assertThat(file("yaml", aliases.toString()).refusal()).contains("too many keys");
    assertThat(file("properties", "#".repeat(1 << 20)).refusal()).contains("at most 1048576 bytes");
    assertThat(file("json", "\"a\":" + "[".repeat(9_000)).refusal()).contains(":4: ", "20 levels");
    assertThat(file("properties", "synod.cluster = " + "x".repeat(256)).refusal()).contains("255");
    assertThat(file("properties", "synod.data = " + "x".repeat(256)).refusal()).contains("255");
    assertThat(file("properties", "k".repeat(200_000) + " = 1").refusal())
        .contains("unknown key").hasSizeLessThan(300);
    assertThat(file("properties", "a=1¶".repeat(1_500)).refusal()).hasSizeLessThan(20_000);
    assertThat(saved("json", "[]", UTF_8).refusal()).contains("c.json:1: ", "an object");
  }

  @Test
  void aPathThatTheLocaleCannotSpellIsRefusedWithTheCause() throws Exception {
    Path output = directory.resolve("output");
    ProcessBuilder builder = new ProcessBuilder(System.getProperty("java.home") + "/bin/java",
        "-cp", System.getProperty("java.class.path"), Main.class.getName(), "check-config",
        file("properties", "synod.data = Zürich").path().toString());
    builder.environment().put("LC_ALL", "C");
    Process process = builder.redirectErrorStream(true).redirectOutput(output.toFile()).start();
    try {
      assertThat(process.waitFor(2, TimeUnit.MINUTES)).isTrue();
      assertThat(Files.readString(output)).contains(":3: synod.data: ", "LC_ALL");
    } finally {
      process.destroyForcibly();
    }
  }

  @Test
  @ResourceLock(Resources.SYSTEM_PROPERTIES)
  void anOptionalIncludeIsNotTakenFromTheHomeDirectory(@TempDir Path home) throws Exception {
    Files.writeString(home.resolve("more.properties"), "synod.resp.threads = 3");
    String before = System.setProperty("user.home", home.toString());
    try {
      SavedFile optional = file("properties", "includeOptional = more.properties");
      assertThat(optional.value("synod.resp.threads")).isEqualTo("1");
      assertThat(optional.read().warnings()).singleElement().asString().contains("write ~/more");
      assertThat(file("properties", "include = more.properties").value("synod.resp.threads"))
          .isEqualTo("3");
      assertThat(file("properties", "includeOptional = ~/more.properties")
          .with("HOME", home.toString()).value("synod.resp.threads")).isEqualTo("3");
    } finally {
      System.setProperty("user.home", before);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"properties", "yaml", "json"})
  void anyFileIsReadOrRefusedAsAConfiguration(String format) throws Exception {
    String text = format.equals("json")
        ? "{\"synod\": {\"node\": \"n1\", \"data\": \"\\/d\", \"members\": [\"n1@a:1\"]}} /* c */"
        : NODE + "synod.cluster: &a \"${A:-$${b}}\\u0041\"\nsynod.snapshot.every: 1.5s\n# c\\\n";
    new Fuzz(1, List.of(text.getBytes(UTF_8))).check(80,
        bytes -> SavedFile.of(directory.resolve("c." + format), bytes).read(),
        InvalidConfigurationException.class);
  }

  private SavedFile file(String format, String lines) throws Exception {
    return SavedFile.of(directory, format, lines);
  }

  private SavedFile saved(String format, String text, Charset charset) throws Exception {
    return SavedFile.of(directory.resolve("c." + format), text.getBytes(charset));
  }

  @Test
  void aPasswordFromAnEmptyVariableCausesAWarning() throws Exception {
    assertThat(SavedFile.of(directory, "properties", "synod.resp.password = ${PW}").with("PW", "")
        .read().warnings()).singleElement().asString()
        .contains("c.properties:4: synod.resp.password: the variable is empty");
    assertThat(SavedFile.of(directory, "properties", "synod.resp.password = ${PW:-}").with("PW", "")
        .read().warnings()).isEmpty();
  }
}
