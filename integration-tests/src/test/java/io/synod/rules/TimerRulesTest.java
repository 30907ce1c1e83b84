package io.synod.rules;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The schedule is complete, and hosts need not guess what a timer of the algorithms is for. */
@Tag("slow")
class TimerRulesTest {
  private static final String ALGORITHMS = "(modules|reconfig)/.*";

  @Test
  void everyTimerHasAKind() throws IOException {
    assertThat(filesWith("[tT]imers(\\(\\))?\\s*(\\.|::)after\\b"))
        .containsOnly("TimerKind.java", "PacedTimers.java", "PluginAdapter.java");
  }

  @Test
  void onlyTheScheduleHasPeriodicTimers() throws IOException {
    assertThat(filesWith("TimerKind\\.PERIODIC")).containsOnly("Schedule.java");
  }

  static List<String> filesWith(String regex) throws IOException {
    Pattern pattern = Pattern.compile(regex);
    return SourceTree.read(SourceTree.root()).stream()
        .filter(file -> file.isMainJava() && file.path().matches(ALGORITHMS))
        .filter(file -> pattern.matcher(file.text()).find()).map(SourceFile::name).toList();
  }
}
