package io.synod.compatibility.surface;

import io.synod.admin.AdminServer;
import io.synod.admin.http.AdminResponse;
import io.synod.commands.cli.JsonLine;
import io.synod.tools.report.Report;
import io.synod.tools.report.Row;
import java.lang.reflect.Method;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;

/**
 * The names of the JSON fields that each command and the admin port can write, from their byte
 * code. This covers what {@link RealOutput} does not see: commands that run for minutes, and fields
 * that only a failure or an unfinished change has.
 */
final class JsonNamesInCode {
  private final ByteCode code;

  JsonNamesInCode(ByteCode code) {
    this.code = code;
  }

  static Listing of(CommandLine line, ByteCode code) {
    JsonNamesInCode names = new JsonNamesInCode(code);
    Listing listing = new Listing();
    names.add(line, listing);
    names.from(code.methodsOf(AdminServer.class), AdminResponse.class)
        .forEach(name -> listing.add("HTTP: " + name));
    return listing;
  }

  private void add(CommandLine line, Listing listing) {
    CommandSpec spec = line.getCommandSpec();
    if (spec.findOption("--json") != null) {
      from(start(spec.userObject()), JsonLine.class, Report.class, Row.class)
          .forEach(name -> listing.add(spec.qualifiedName() + " --json: " + name));
    }
    line.getSubcommands().values().forEach(below -> add(below, listing));
  }

  private List<ByteCode.Body> start(Object command) {
    Class<?> type = command instanceof Method method
        ? method.getDeclaringClass() : command.getClass();
    String name = command instanceof Method method ? method.getName() : "call";
    return code.methodsOf(type).stream().filter(body -> body.name().equals(name)).toList();
  }

  /**
   * The constant keys in the methods that use an output and can be reached from {@code start},
   * and in the methods that build maps and lists for them.
   */
  Set<String> from(List<ByteCode.Body> start, Class<?>... outputs) {
    List<ByteCode.Body> writers = reach(start, body -> true).stream()
        .filter(body -> Stream.of(outputs).anyMatch(body::callsMethodOf)).toList();
    Set<String> names = new TreeSet<>();
    reach(writers, ByteCode.Body::buildsMapsOrLists).forEach(body -> names.addAll(body.keys()));
    names.removeIf(name -> !name.matches("[a-z]\\w*")); // such as the keys of a configuration
    return names;
  }

  private List<ByteCode.Body> reach(List<ByteCode.Body> start, Predicate<ByteCode.Body> follow) {
    Set<ByteCode.Body> seen = new HashSet<>(start);
    Deque<ByteCode.Body> open = new ArrayDeque<>(start);
    while (!open.isEmpty()) {
      code.calledBy(open.remove()).stream().filter(follow).filter(seen::add).forEach(open::add);
    }
    return new ArrayList<>(seen);
  }
}
