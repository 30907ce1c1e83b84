package io.synod.tools.reference;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.PositionalParamSpec;
import picocli.CommandLine.ScopeType;

/** The generated part of docs/cli.md. */
final class CommandReference {
  /** An option that so many commands declare in the same words is described once. */
  private static final int SHARED_BY = 3;
  /** The development tools, whose many options the page only names. */
  private static final Set<String> BRIEF =
      Set.of("demo", "play", "bench", "figures", "compare", "sim", "torture");
  private static final Pattern EXIT_CODES =
      Pattern.compile("(?i)\\bExit(?: codes?:?|s with) (.+?)(?:\\.(?: |$)|$)");
  /** Many options repeat these words; the page has them once. */
  private static final Pattern VARIANT = Pattern.compile("a name of 'synod variants'.*?read=3");

  private final CommandSpec root;
  private final Map<String, Long> uses;

  CommandReference(CommandSpec root) {
    this.root = root;
    this.uses = withAllBelow(root).flatMap(CommandReference::options).collect(
        Collectors.groupingBy(CommandReference::item, LinkedHashMap::new, Collectors.counting()));
  }

  Markdown markdown() {
    Markdown page = new Markdown().heading(2, "Shared options")
        .list(uses.keySet().stream().filter(this::isShared).toList())
        .heading(2, "Exit codes")
        .table(List.of("command", "exit codes"), withAllBelow(root).flatMap(command ->
            exitCodes(command).map(codes -> List.of(
                command == root ? "all" : Markdown.code(name(command)), codes)).stream()).toList())
        .heading(2, "Commands");
    for (CommandSpec command : below(root)) {
      page.heading(3, command.name());
      describe(command, page);
      below(command).forEach(subcommand -> describe(subcommand, page));
    }
    return page;
  }

  private void describe(CommandSpec command, Markdown page) {
    List<String> words = new ArrayList<>();
    boolean top = command.parent() == root;
    if (!top || !command.positionalParameters().isEmpty()) {
      words.add("**" + Markdown.code(synopsis(command)) + "**:");
    }
    words.add(text(command.usageMessage().description()[0]));
    if (!top && !below(command).isEmpty()) { // these repeat commands of the level above
      words.add("Put it before " + names(below(command).stream().map(CommandSpec::name)) + ".");
    }
    boolean brief = BRIEF.contains(name(command).split(" ")[0]);
    Map<Boolean, List<OptionSpec>> onlyNamed = options(command)
        .collect(Collectors.partitioningBy(option -> brief || isShared(item(option))));
    if (!onlyNamed.get(true).isEmpty()) {
      words.add("Takes " + names(onlyNamed.get(true).stream().map(OptionSpec::longestName)) + ".");
    }
    if (!below(command).isEmpty()
        && options(command).anyMatch(option -> option.scopeType() == ScopeType.INHERIT)) {
      words.add("Its subcommands take its options.");
    }
    page.paragraph(String.join(" ", words))
        .list(onlyNamed.get(false).stream().map(CommandReference::item).toList());
  }

  private boolean isShared(String item) {
    return uses.get(item) >= SHARED_BY;
  }

  private static List<CommandSpec> below(CommandSpec command) {
    return command.subcommands().values().stream().map(CommandLine::getCommandSpec).distinct()
        .filter(subcommand -> !subcommand.usageMessage().hidden()).toList();
  }

  private static Stream<CommandSpec> withAllBelow(CommandSpec command) {
    return Stream.concat(
        Stream.of(command), below(command).stream().flatMap(CommandReference::withAllBelow));
  }

  /** Without those that every command has, and those that its parent describes. */
  private static Stream<OptionSpec> options(CommandSpec command) {
    return command.options().stream().filter(option ->
        !option.usageHelp() && !option.versionHelp() && !option.hidden() && !option.inherited());
  }

  private static String item(OptionSpec option) {
    String value = option.arity().max() == 0 ? ""
        : option.arity().min() == 0 ? " [" + option.paramLabel() + "]" : " " + option.paramLabel();
    return Markdown.code(option.longestName() + value) + (option.required() ? " (required)" : "")
        + ": " + text(String.join(" ", option.description()));
  }

  private static String name(CommandSpec command) {
    return command.qualifiedName().substring(command.root().name().length()).strip();
  }

  private static String synopsis(CommandSpec command) {
    return name(command) + command.positionalParameters().stream()
        .map(CommandReference::label).collect(Collectors.joining());
  }

  private static String label(PositionalParamSpec parameter) {
    return " " + (parameter.required() ? "%s" : "[%s]").formatted(parameter.paramLabel());
  }

  private static Optional<String> exitCodes(CommandSpec command) {
    Matcher said = EXIT_CODES.matcher(String.join(" ", command.usageMessage().description()) + " "
        + String.join(" ", command.usageMessage().footer()));
    return said.find() ? Optional.of(text(said.group(1))) : Optional.empty();
  }

  private static String names(Stream<String> names) {
    return names.map(Markdown::code).collect(Collectors.joining(", "));
  }

  private static String text(String help) {
    return VARIANT.matcher(Markdown.plain(help.strip().replaceAll("\\s+", " ")))
        .replaceAll("a name, a file or a mixture");
  }
}
