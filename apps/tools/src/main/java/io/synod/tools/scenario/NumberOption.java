package io.synod.tools.scenario;

import io.synod.commands.cli.CommandFailedException;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.ISetter;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/**
 * A mixin with one number, which is checked while the command line is parsed. It declares its
 * option in code, because each command has its own default, range and help.
 */
@Command
public final class NumberOption {
  public static final int UNLIMITED = Integer.MAX_VALUE;
  public static final int MAX_SECONDS = 3_600;
  private static final int MAX_ROUNDS = 100;
  private static final int MAX_NODES = 9;

  private final OptionSpec.Builder option;
  private Number least = 1;
  private int most = UNLIMITED;
  private Number value;

  /** A whole number from 1 on, whose default is {@code usual}. */
  public NumberOption(String name, String label, int usual, String help) {
    option = OptionSpec.builder(name).paramLabel(label).type(int.class).hasInitialValue(false)
        .defaultValue("" + usual).description(help + " (default: ${DEFAULT-VALUE})");
  }

  public static NumberOption seconds(int usual, String help) {
    return new NumberOption("--seconds", "S", usual, help).range(1, MAX_SECONDS);
  }

  public static NumberOption rounds(int usual) {
    return new NumberOption(
        "--rounds", "R", usual, "number of measurements; the result is the median")
        .range(1, MAX_ROUNDS);
  }

  public static NumberOption nodes(int fewest) {
    return new NumberOption("--nodes", "N", 3, "number of nodes, " + fewest + " to " + MAX_NODES)
        .range(fewest, MAX_NODES);
  }

  /** Accepts these numbers instead. */
  public NumberOption range(int from, int to) {
    least = from;
    most = to;
    return this;
  }

  /** Also accepts fractions, from this one on. */
  public NumberOption fractionsFrom(double from) {
    option.type(double.class);
    least = from;
    return this;
  }

  /** Called by picocli, before it adds the options of this mixin to the command. */
  @Spec
  void declare(CommandSpec mixin) {
    mixin.addOption(option.setter(new ISetter() {
      @Override
      public <T> T set(T given) {
        value = (Number) given;
        refusal(option.names()[0], value, least, most).ifPresent(why -> {
          throw new ParameterException(mixin.commandLine(), why);
        });
        return null;
      }
    }).build());
  }

  /** Also accepts a tenth of a second, with which one can try a benchmark. */
  public NumberOption orTrial() {
    return fractionsFrom(Math.min(least.doubleValue(), 0.1));
  }

  public int get() {
    return value.intValue();
  }

  public double withFraction() {
    return value.doubleValue();
  }

  /** The value of {@link #seconds} in milliseconds. */
  public long millis() {
    return Math.round(withFraction() * 1_000);
  }

  /** The same check for an option that is a list, or has no fixed default. */
  public static void check(String name, int given, int from, int to) {
    refusal(name, given, from, to).ifPresent(why -> {
      throw CommandFailedException.usage(why);
    });
  }

  private static Optional<String> refusal(String name, Number given, Number from, int to) {
    return given.doubleValue() >= from.doubleValue() && given.doubleValue() <= to ? Optional.empty()
        : Optional.of(name + " " + given + ": expected a number from " + from
            + (to == UNLIMITED ? " on" : " to " + to));
  }
}
