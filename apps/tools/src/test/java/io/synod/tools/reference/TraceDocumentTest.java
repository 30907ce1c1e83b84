package io.synod.tools.reference;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.annotation.JsonSubTypes;
import io.synod.testkit.trace.TraceEvent;
import java.io.IOException;
import java.lang.reflect.RecordComponent;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class TraceDocumentTest {
  @Test
  void theTableHasAllEventsWithTheirFields() throws IOException {
    String page = Files.readString(Path.of("../../docs/formats.md"));
    Map<String, List<String>> documented = new TreeMap<>();
    page.substring(page.indexOf("## Traces")).lines().filter(line -> line.startsWith("| `"))
        .map(row -> row.split("\\|"))
        .forEach(cells -> names(cells[1]).forEach(kind -> documented.put(kind, names(cells[2]))));

    Map<String, List<String>> written = new TreeMap<>();
    for (JsonSubTypes.Type kind : TraceEvent.class.getAnnotation(JsonSubTypes.class).value()) {
      written.put(kind.name(), Stream.of(kind.value().getRecordComponents())
          .map(RecordComponent::getName).filter(name -> !name.equals("at")).toList());
    }
    assertThat(documented).isEqualTo(written);
    assertThat(page).contains("This is format " + TraceEvent.Run.FORMAT + ";");
  }

  private static List<String> names(String cell) {
    return List.of(cell.replace("`", "").strip().split(", "));
  }
}
