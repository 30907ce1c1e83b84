package io.synod.tools.report;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.awt.Color;
import java.awt.image.BufferedImage;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import javax.imageio.ImageIO;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tables, pictures and medians of made-up results. */
class ReportTest {
  private static final int SIDE = 300;

  private static Series series() {
    return new Series("title", List.of(
        new Row().add("nodes", 3).add("a", 1_234.5).add("b", 2.0),
        new Row().add("nodes", 5).add("a", 7.0).add("b", null)));
  }

  @Test
  void aTableHasARowForEachValueOfTheParameter() {
    StringWriter text = new StringWriter();
    series().table().printMarkdown(new PrintWriter(text));

    assertThat(text.toString().lines()).containsExactly(
        "| nodes | a | b |", "| --- | --- | --- |", "| 3 | 1,235 | 2 |", "| 5 | 7 | - |");
    assertThatIllegalArgumentException().isThrownBy(
        () -> new Series("title", List.of(new Row().add("a", 1), new Row().add("b", 1))));
  }

  @ParameterizedTest
  @EnumSource
  void chartsFillTheGridRowByRow(Picture.Style style, @TempDir Path directory) throws IOException {
    Path file = directory.resolve("grid.png");
    new Picture(style, "ms", SIDE, SIDE).write(file, List.of(series(), series(), series()), 2);

    BufferedImage image = ImageIO.read(file.toFile());
    assertThat(IntStream.range(0, 4).mapToObj(cell -> isBlank(image, cell)))
        .containsExactly(false, false, false, true);
  }

  private static boolean isBlank(BufferedImage image, int cell) {
    return IntStream.of(image.getRGB(cell % 2 * SIDE, cell / 2 * SIDE, SIDE, SIDE, null, 0, SIDE))
        .allMatch(pixel -> pixel == Color.WHITE.getRGB());
  }

  @Test
  void theMediansDifferOnlyForAnEvenNumberOfValues() {
    assertThat(Numbers.median(List.of(9, 1, 4))).isEqualTo(4);
    assertThat(Numbers.interpolatedMedian(List.of(9, 1, 4))).isEqualTo(4);
    assertThat(Numbers.median(List.of(9, 1, 4, 2))).isEqualTo(4);
    assertThat(Numbers.interpolatedMedian(List.of(9, 1, 4, 2))).isEqualTo(3);
  }
}
