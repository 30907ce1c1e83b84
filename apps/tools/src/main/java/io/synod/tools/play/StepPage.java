package io.synod.tools.play;

import io.netty.handler.codec.http.QueryStringDecoder;
import io.synod.admin.http.AdminRequest;
import io.synod.admin.http.AdminResponse;
import io.synod.admin.http.HttpRoutes;
import io.synod.node.variant.VariantText;
import io.synod.testkit.diagram.Diagram;
import io.synod.testkit.diagram.DiagramRange;
import io.synod.testkit.simulator.MessageChange;
import io.synod.testkit.simulator.Simulation;
import io.synod.tools.sim.SimCommand;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The page that shows a simulated run step by step, in which the user can change messages. Its
 * address contains everything that determines the run, so the server remembers nothing: the options
 * of {@code synod sim}, the changes, and in milliseconds where the diagram begins.
 */
final class StepPage {
  private static final String PATH = "/steps";
  private static final String STYLE = "/steps.css";
  private static final String SCRIPT = "/steps.js";
  private static final Pattern CHANGE = Pattern.compile("([0-9]{1,9})[.](lose|delay|repeat|crash)");
  private static final int MESSAGES = 300;
  private static final int CHANGES = 50;
  private static final double MILLI = 1e6;
  /** A calm run; the address can replace each option. */
  private static final Map<String, String> DEFAULTS = Map.of(
      "variant", "multi-paxos", "seed", "4", "nodes", "3", "sim-seconds", "2", "faults", "none",
      "clients", "1", "think-millis", "60");
  /** Other options of the command, none of which reads or writes a file. */
  private static final Set<String> MORE =
      Set.of("only-faults", "election", "reconfigure", "sabotage", "D");

  private final Predicate<String> offered;

  /** A request may name a path only if that is {@code offered}: the user has started with it. */
  StepPage(Predicate<String> offered) {
    this.offered = offered;
  }

  /** The address of a calm run. */
  static String address(String variant, int nodes) {
    return PATH + "?variant=" + URLEncoder.encode(variant, StandardCharsets.UTF_8) + "&nodes="
        + nodes;
  }

  void addTo(HttpRoutes routes) {
    routes.get(PATH, request -> CompletableFuture.supplyAsync(() -> page(request)));
    routes.get(STYLE, request -> CompletableFuture.completedFuture(
        AdminResponse.text("css", read(Diagram::style))));
    routes.get(SCRIPT, request -> CompletableFuture.completedFuture(
        AdminResponse.text("javascript", read(Diagram::script))));
  }

  private interface Source {
    String read() throws IOException;
  }

  private static String read(Source source) {
    try {
      return source.read();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private AdminResponse page(AdminRequest request) {
    Map<String, List<String>> given =
        new TreeMap<>(new QueryStringDecoder(request.uri()).parameters());
    List<String> changes = take(given, "change").stream()
        .flatMap(text -> Arrays.stream(text.split(","))).filter(text -> !text.isEmpty()).toList();
    List<String> from = take(given, "from");
    Simulation simulation = SimCommand.runOf(options(given)).changeMessages(parse(changes));
    DiagramRange range = from.isEmpty() ? DiagramRange.of(simulation.run()) : new DiagramRange(
        Math.round(Double.parseDouble(from.get(0)) * MILLI), Long.MAX_VALUE, MESSAGES, false);
    return AdminResponse.text("html", read(
        () -> Diagram.of(simulation, range).html(STYLE, SCRIPT, changes)));
  }

  private static List<String> take(Map<String, List<String>> given, String name) {
    return Optional.ofNullable(given.remove(name)).orElse(List.of());
  }

  private List<String> options(Map<String, List<String>> given) {
    List<String> options = new ArrayList<>();
    DEFAULTS.forEach((name, value) ->
        options.add("--" + name + "=" + given.getOrDefault(name, List.of(value)).get(0)));
    given.forEach((name, values) -> {
      if (values.stream().anyMatch(value -> VariantText.mayHavePath(value)
          && (name.equals("variant") ? !offered.test(value) : value.contains("synod.variant")))) {
        throw new IllegalArgumentException("the page takes the name of a variant, but no path");
      }
      if (MORE.contains(name)) {
        values.forEach(value -> options.add(name.equals("D") ? "-D" + value
            : "--" + name + (value.isEmpty() ? "" : "=" + value)));
      } else if (!DEFAULTS.containsKey(name)) {
        throw new IllegalArgumentException("the page takes no parameter '" + name + "'");
      }
    });
    return options;
  }

  private static Map<Long, MessageChange> parse(List<String> changes) {
    if (changes.size() > CHANGES) {
      throw new IllegalArgumentException("a run can have " + CHANGES + " changes at most");
    }
    Map<Long, MessageChange> parsed = new TreeMap<>();
    for (String change : changes) {
      Matcher parts = CHANGE.matcher(change);
      if (!parts.matches()) {
        throw new IllegalArgumentException(
            "expected a message and a change, such as 17.lose, not '" + change + "'");
      }
      parsed.put(Long.valueOf(parts.group(1)),
          MessageChange.valueOf(parts.group(2).toUpperCase(Locale.ROOT)));
    }
    return parsed;
  }
}
