package io.synod.compatibility.surface;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.api.plugin.Setting;
import io.synod.commands.cli.JsonLine;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/** Each kind of listing shows what breaks a user, and accepts what only adds. */
class ListingsTest {
  @Test
  void aKeyKeepsItsTypeAndItsValues() {
    Listing before = keys(Setting.integer("size", 5, 1, 10, ""),
        Setting.choice("mode", "a", List.of("a", "b"), ""), Setting.flag("safe", true, ""));

    assertThat(keys(Setting.integer("size", 6, 0, 20, ""), Setting.flag("safe", true, ""),
        Setting.choice("mode", "a", List.of("a", "b", "c"), ""), Setting.text("new", "", ""))
        .breaks(before)).isEmpty();
    assertThat(keys(Setting.bytes("size", 5, 1, 9, ""),
        Setting.choice("mode", "b", List.of("b"), "")).breaks(before)).containsExactly(
            "mode: no longer holds: accepts a", "mode: no longer holds: default 'a'",
            "safe: is gone", "size: no longer holds: is number",
            "size: no longer holds: range 1 10");
  }

  private static Listing keys(Setting<?>... settings) {
    return ConfigurationKeys.of(List.of(settings));
  }

  @Test
  void aCommandKeepsItsOptionsAndRequiresNoNewOnes() {
    Listing before = command(option(int.class, "--seed"), option(boolean.class, "--json", "-j"));

    assertThat(command(option(long.class, "--seed", "-s"), option(boolean.class, "--json", "-j"),
        option(String.class, "--new")).breaks(before)).isEmpty();
    assertThat(command(option(boolean.class, "--seed"), option(boolean.class, "--json"),
        option(String.class, "--new").required(true)).breaks(before)).containsExactly(
            "run: now needs option --new", "run --seed: no longer holds: accepts int",
            "run --seed: no longer holds: range 1 1", "run -j: is gone");
  }

  private static OptionSpec.Builder option(Class<?> type, String... names) {
    return OptionSpec.builder(names).type(type);
  }

  private static Listing command(OptionSpec.Builder... options) {
    CommandSpec spec = CommandSpec.create().name("run");
    List.of(options).forEach(option -> spec.addOption(option.build()));
    return CommandOptions.of(new CommandLine(spec));
  }

  @Test
  void aFieldKeepsItsPlaceAndItsType() {
    Listing before = json("{'era':1,'leader':'n1','members':[{'id':'n1'}]}");

    assertThat(json("{'era':2,'leader':null,'members':[{'id':'n2','lag':0}]}").breaks(before))
        .isEmpty();
    assertThat(json("{'era':1.5,'id':'n1','members':[{}]}").breaks(before)).containsExactly(
        ".era: no longer holds: json integer", ".leader: is gone", ".members[].id: is gone");
  }

  private static Listing json(String text) {
    Listing listing = new Listing();
    JsonShape.add("", JsonShape.parse(text.replace('\'', '"')), listing);
    return listing;
  }

  @Test
  void aMetricKeepsItsTypeAndItsTags() {
    String page = "# TYPE synod_a gauge\nsynod_a{peer=\"n1\",stage=\"disk\"} 1.0\nsynod_b 2.0\n";
    Listing before = Metrics.of(page);

    assertThat(Metrics.of(page.replace("n1", "n2") + "synod_c 3.0").breaks(before)).isEmpty();
    assertThat(Metrics.of("# TYPE synod_a counter\nsynod_a{node=\"n1\",stage=\"io\"} 1.0")
        .breaks(before)).containsExactly(
            "synod_a: no longer holds: is gauge", "synod_a: no longer holds: tag peer",
            "synod_a: no longer holds: tag stage=disk", "synod_a: now needs tag node",
            "synod_b: is gone");
  }

  @Test
  void theValueOfAnOpenTagIsNoPromise() {
    Listing before = Listing.parse("synod_a | needs tag cluster_id | tag cluster_id=1f");

    assertThat(Metrics.of("synod_a{cluster_id=\"2e\"} 1.0").breaks(before)).isEmpty();
    assertThat(Metrics.of("synod_a 1.0").breaks(before))
        .containsExactly("synod_a: no longer holds: tag cluster_id=1f");
  }

  @Test
  void theCodeShowsAlsoFieldsThatARunMayNotWrite() throws IOException {
    ByteCode code = new ByteCode(List.of(Report.class.getName()));
    List<ByteCode.Body> start =
        code.methodsOf(Report.class).stream().filter(body -> body.name().equals("line")).toList();

    assertThat(new JsonNamesInCode(code).from(start, JsonLine.class))
        .containsExactly("always", "inList", "nested", "rarely");
  }

  static final class Report {
    JsonLine line(boolean failed) {
      JsonLine line = new JsonLine().put("always", List.of(1).stream().map(this::row).toList());
      return failed ? line.put("rarely", Map.of("nested", "value")) : line;
    }

    Map<String, Object> row(int number) {
      Map<String, Object> fields = new LinkedHashMap<>();
      fields.put("inList", number);
      return fields;
    }

    JsonLine notCalled() {
      return new JsonLine().put("never", 0);
    }
  }
}
