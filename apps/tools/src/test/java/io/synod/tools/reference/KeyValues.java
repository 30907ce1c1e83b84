package io.synod.tools.reference;

import io.synod.api.plugin.Setting;
import java.time.Duration;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Writes the default and the range of a key as people would write them in a file. */
final class KeyValues {
  private static final Pattern RANGE = Pattern.compile("(\\d+)(?:ms)? to (\\d+)(?:ms| bytes)?");
  /** An upper bound above this multiple of the default only keeps out absurd values. */
  private static final long PRACTICAL_FACTOR = 64;
  private static final List<Unit> TIMES = List.of(new Unit("d", 86_400_000),
      new Unit("h", 3_600_000), new Unit("m", 60_000), new Unit("s", 1_000), new Unit("ms", 1));
  private static final List<Unit> SIZES = List.of(new Unit("T", 1L << 40),
      new Unit("G", 1L << 30), new Unit("M", 1L << 20), new Unit("K", 1L << 10));

  private record Unit(String name, long size) {}

  private KeyValues() {}

  static String byDefault(Setting<?> setting) {
    return isAmount(setting)
        ? withUnit(setting, amount(setting)) : setting.defaultValue().toString();
  }

  /** Empty if every sensible value of the type is allowed. */
  static String range(Setting<?> setting) {
    Matcher bounds = RANGE.matcher(setting.range());
    if (isAmount(setting) && bounds.matches()) {
      return between(setting, Long.parseLong(bounds.group(1)), Long.parseLong(bounds.group(2)));
    } else if (setting.type() == Boolean.class || setting.range().equals("text")) {
      return "";
    }
    return Stream.of(setting.range().split(" \\| "))
        .map(choice -> choice.contains(" ") ? choice : Markdown.code(choice))
        .collect(Collectors.joining(", "));
  }

  private static String between(Setting<?> setting, long min, long max) {
    if (max <= PRACTICAL_FACTOR * Math.max(1, amount(setting))) {
      return withUnit(setting, min) + " to " + withUnit(setting, max);
    }
    return min > 1 ? "from " + withUnit(setting, min) : "";
  }

  private static boolean isAmount(Setting<?> setting) {
    return setting.defaultValue() instanceof Number || setting.defaultValue() instanceof Duration;
  }

  /** The default in the unit of the range. */
  private static long amount(Setting<?> setting) {
    return setting.defaultValue() instanceof Duration time
        ? time.toMillis() : ((Number) setting.defaultValue()).longValue();
  }

  private static String withUnit(Setting<?> setting, long amount) {
    boolean time = setting.type() == Duration.class;
    if (amount == 0) {
      return time ? "0s" : "0";
    }
    List<Unit> units = time ? TIMES : setting.type() == Long.class ? SIZES : List.of();
    return units.stream().filter(unit -> amount % unit.size() == 0).findFirst()
        .map(unit -> amount / unit.size() + unit.name()).orElse(Long.toString(amount));
  }
}
