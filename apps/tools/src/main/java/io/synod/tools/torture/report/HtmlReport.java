package io.synod.tools.torture.report;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The report: one HTML file that needs no other files. */
public final class HtmlReport {
  private static final String PLACEHOLDER = "DATA";

  private HtmlReport() {}

  /** Writes the report; replaces an existing file. */
  public static void write(Path file, List<TortureResult> results) throws IOException {
    List<Map<String, Object>> data = results.stream().map(HtmlReport::data).toList();
    // Otherwise a text with "</script>" would end the data.
    String json = new ObjectMapper().writeValueAsString(data).replace("<", "\\u003c");
    try (InputStream page = HtmlReport.class.getResourceAsStream("report.html")) {
      String html = new String(page.readAllBytes(), StandardCharsets.UTF_8);
      Files.writeString(file, html.replace(">" + PLACEHOLDER + "<", ">" + json + "<"));
    }
  }

  private static Map<String, Object> data(TortureResult result) {
    Map<String, Object> data = new LinkedHashMap<>();
    data.put("name", result.name());
    data.put("kinds", result.faults());
    data.put("acknowledged", result.acknowledged());
    data.put("lost", result.lost());
    data.put("duplicated", result.duplicated());
    data.put("linearizable", result.linearizable().orElse(null));
    data.put("recovery", result.longestRecovery());
    data.put("findings", result.timeline().findings());
    data.put("seconds", result.timeline().seconds());
    data.put("faults", result.timeline().faults());
    data.put("events", result.timeline().events());
    return data;
  }
}
