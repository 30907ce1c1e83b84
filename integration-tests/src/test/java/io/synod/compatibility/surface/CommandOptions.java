package io.synod.compatibility.surface;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.PositionalParamSpec;
import picocli.CommandLine.Range;

/** The commands of the command line, with their options and parameters. */
final class CommandOptions {
  private CommandOptions() {}

  static Listing of(CommandLine line) {
    Listing listing = new Listing();
    add(line.getCommandName(), line, listing);
    return listing;
  }

  private static void add(String command, CommandLine line, Listing listing) {
    CommandSpec spec = line.getCommandSpec();
    listing.add(command);
    for (OptionSpec option : spec.options()) {
      for (String name : option.names()) {
        listing.add(command + " " + name, facts(option));
      }
      if (option.required()) { // the oldest name, because new ones are added behind it
        listing.add(command, Facts.needs("option " + option.names()[0]));
      }
    }
    for (PositionalParamSpec parameter : spec.positionalParameters()) {
      String name = "parameter " + parameter.index().min();
      listing.add(command + " " + name, facts(parameter));
      if (parameter.required()) {
        listing.add(command, Facts.needs(name));
      }
    }
    // An alias has an entry of its own.
    line.getSubcommands().forEach((name, below) -> add(command + " " + name, below, listing));
  }

  private static List<String> facts(ArgSpec argument) {
    Range values = argument.arity();
    List<String> facts = new ArrayList<>(List.of(Facts.range(values.min(), values.max())));
    if (argument.isMultiValue()) {
      facts.add("repeatable");
    }
    if (!argument.splitRegex().isEmpty()) {
      facts.add("split at " + argument.splitRegex());
    }
    for (Class<?> type : argument.auxiliaryTypes()) {
      facts.addAll(accepted(type, argument.paramLabel()));
    }
    // As in a configuration, the default of a number may change.
    if (argument.defaultValue() != null && !argument.defaultValue().matches("[\\d.,]+")) {
      facts.add("default '" + argument.defaultValue() + "'");
    }
    return facts;
  }

  private static List<String> accepted(Class<?> type, String label) {
    Stream<String> values;
    if (type.isEnum()) {
      values = Stream.of(type.getEnumConstants())
          .map(constant -> constant.toString().toLowerCase(Locale.ROOT));
    } else if (label.contains("|")) {
      values = Stream.of(label.split("\\|"));
    } else {
      values = switch (type.getSimpleName().toLowerCase(Locale.ROOT)) {
        case "boolean" -> Stream.of("a flag");
        case "int", "integer" -> Stream.of("int");
        case "long" -> Stream.of("int", "long");
        case "double" -> Stream.of("int", "long", "fractions");
        default -> Stream.of("text");
      };
    }
    return values.map(value -> "accepts " + value).toList();
  }
}
