package io.synod.tools.browser;

import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.net.http.WebSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** A page in a headless Chromium, controlled by the DevTools protocol. For one thread. */
public final class Browser implements AutoCloseable {
  private static final ObjectMapper JSON = new ObjectMapper();
  private static final int TIMEOUT_SECONDS = 120;

  private final Process process;
  private final HttpClient http = HttpClient.newHttpClient();
  private final BlockingQueue<JsonNode> answers = new LinkedBlockingQueue<>();
  private final List<String> errors = new ArrayList<>();
  private final WebSocket socket;
  private int commands;

  /** The chromium on the PATH, if there is one. */
  public static Optional<Path> program() {
    return Stream.of(System.getenv("PATH").split(":"))
        .map(directory -> Path.of(directory, "chromium")).filter(Files::isExecutable).findFirst();
  }

  /** Starts a browser that stores everything in {@code profile}, which must be empty. */
  public Browser(Path profile) throws Exception {
    List<String> command = new ArrayList<>(List.of(
        program().orElseThrow().toString(), "--headless", "--disable-gpu", "--disable-quic",
        "--no-first-run", "--disable-background-networking", "--disable-component-update",
        "--disable-sync", "--hide-scrollbars", "--remote-debugging-port=0",
        // The certificates of tests come from an authority that no browser knows.
        "--ignore-certificate-errors", "--user-data-dir=" + profile));
    if ("root".equals(System.getProperty("user.name"))) {
      command.add("--no-sandbox"); // Chromium does not start as root without it
    }
    command.add("about:blank");
    process = new ProcessBuilder(command).redirectErrorStream(true).start();
    String address = "";
    var lines = process.inputReader();
    while (!address.startsWith("DevTools listening on ")) {
      address = Optional.ofNullable(lines.readLine()).orElseThrow(
          () -> new IOException("chromium has ended"));
    }
    URI devTools = URI.create(address.substring(address.indexOf("ws:")));
    socket = http.newWebSocketBuilder().buildAsync(page(devTools.getPort()), new Answers()).join();
    command("Page.enable", Map.of());
    command("Runtime.enable", Map.of());
  }

  private URI page(int port) {
    HttpRequest list =
        HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + "/json/list")).build();
    // Chromium listens before it has opened its first page.
    return await().atMost(Duration.ofSeconds(TIMEOUT_SECONDS)).until(
        () -> JSON.readTree(http.send(list, BodyHandlers.ofString()).body()).valueStream()
            .filter(target -> target.get("type").asText().equals("page")).findFirst(),
        Optional::isPresent)
        .map(target -> URI.create(target.get("webSocketDebuggerUrl").asText())).orElseThrow();
  }

  private final class Answers implements WebSocket.Listener {
    private final StringBuilder text = new StringBuilder();

    @Override
    public CompletionStage<?> onText(WebSocket from, CharSequence data, boolean last) {
      text.append(data);
      if (last) {
        try {
          answers.add(JSON.readTree(text.toString()));
        } catch (IOException e) {
          throw new IllegalStateException(e);
        }
        text.setLength(0);
      }
      from.request(1);
      return null;
    }
  }

  private JsonNode command(String method, Map<String, ?> parameters) throws Exception {
    int id = ++commands;
    socket.sendText(JSON.writeValueAsString(
        Map.of("id", id, "method", method, "params", parameters)), true).join();
    return next(answer -> answer.path("id").asInt() == id).path("result");
  }

  private JsonNode next(Predicate<JsonNode> wanted) throws Exception {
    while (true) {
      JsonNode answer = answers.poll(TIMEOUT_SECONDS, TimeUnit.SECONDS);
      if (answer == null) {
        throw new IOException("chromium does not answer");
      }
      if (answer.path("method").asText().equals("Runtime.exceptionThrown")) {
        errors.add(answer.at("/params/exceptionDetails").toString());
      }
      if (wanted.test(answer)) {
        return answer;
      }
    }
  }

  /** Sets the size of the window, as on a phone below 600 pixels. */
  public void size(int width, int height) throws Exception {
    command("Emulation.setDeviceMetricsOverride", Map.of("width", width, "height", height,
        "deviceScaleFactor", 1, "mobile", width < 600));
  }

  /** Chooses the light or the dark mode. */
  public void dark(boolean dark) throws Exception {
    command("Emulation.setEmulatedMedia", Map.of("features", List.of(
        Map.of("name", "prefers-color-scheme", "value", dark ? "dark" : "light"))));
  }

  /** Opens a page and waits until it is loaded. */
  public void open(URI page) throws Exception {
    command("Page.navigate", Map.of("url", page.toString()));
    next(answer -> answer.path("method").asText().equals("Page.loadEventFired"));
  }

  /** The value of an expression in the page. */
  public String evaluate(String expression) throws Exception {
    JsonNode result = command("Runtime.evaluate",
        Map.of("expression", expression, "returnByValue", true));
    if (result.has("exceptionDetails")) {
      throw new IllegalArgumentException(expression + ": " + result.get("exceptionDetails"));
    }
    return result.at("/result/value").asText();
  }

  /** Clicks with the mouse in the middle of the first element that the selector finds. */
  public void click(String selector) throws Exception {
    String[] place = evaluate("(() => { const found = document.querySelector("
        + JSON.writeValueAsString(selector) + "); found.scrollIntoView({block: 'center'});"
        + " const box = found.getBoundingClientRect();"
        + " return (box.left + box.width / 2) + ' ' + (box.top + box.height / 2); })()").split(" ");
    mouse("mouseMoved", place);
    mouse("mousePressed", place);
    mouse("mouseReleased", place);
  }

  private void mouse(String type, String... place) throws Exception {
    command("Input.dispatchMouseEvent", Map.of("type", type, "x", Double.valueOf(place[0]),
        "y", Double.valueOf(place[1]), "button", type.equals("mouseMoved") ? "none" : "left",
        "clickCount", 1));
  }

  /** Clicks on a text field and types. */
  public void type(String selector, String text) throws Exception {
    click(selector);
    command("Input.insertText", Map.of("text", text));
  }

  /** Presses and releases a key, such as ArrowRight. */
  public void press(String key) throws Exception {
    // The browser itself acts only on a key with its code, and on Enter only with its text.
    int code = Map.of("Tab", 9, "Enter", 13).getOrDefault(key, 0);
    for (String type : List.of("keyDown", "keyUp")) {
      command("Input.dispatchKeyEvent", Map.of("type", type, "key", key,
          "windowsVirtualKeyCode", code, "text", key.equals("Enter") ? "\r" : ""));
    }
  }

  /** Errors of scripts so far. */
  public List<String> errors() {
    return errors;
  }

  /** Writes what the window shows as a PNG file. */
  public void screenshot(Path file) throws Exception {
    Files.write(file, Base64.getDecoder().decode(
        command("Page.captureScreenshot", Map.of("format", "png")).get("data").asText()));
  }

  @Override
  public void close() throws InterruptedException {
    socket.abort();
    // Its children outlive it, and would write into the profile while that is deleted.
    List<ProcessHandle> children = process.descendants().toList();
    process.destroyForcibly().waitFor();
    children.forEach(ProcessHandle::destroyForcibly);
    await().atMost(Duration.ofSeconds(TIMEOUT_SECONDS))
        .until(() -> children.stream().allMatch(child -> child.info().command().isEmpty()));
  }
}
