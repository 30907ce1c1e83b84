package io.synod.compatibility.surface;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ContainerNode;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/** Sends requests to an admin port, and lists the codes and the fields of the answers. */
final class HttpAnswers {
  private final HttpClient client =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
  private final Listing listing;
  private final String server;

  HttpAnswers(String server, Listing listing) {
    this.server = server;
    this.listing = listing;
  }

  /** Lists the paths and methods that the port names when it refuses a request. */
  void addRoutes() throws IOException, InterruptedException {
    for (String path : after("known paths: ", send("GET", "/no-such-path", "")).split(", ")) {
      if (!path.matches(".*\\.(css|js)")) { // only the page of the same release loads these
        Stream.of(after(" takes ", send("PUT", path, "")).split(" or "))
            .forEach(method -> listing.add(method + " " + path));
      }
    }
  }

  private static String after(String words, HttpResponse<String> refusal) {
    String error = JsonShape.parse(refusal.body()).path("error").asText();
    if (!error.contains(words)) {
      throw new IllegalStateException("expected '" + words + "' in " + refusal.body());
    }
    return error.substring(error.indexOf(words) + words.length());
  }

  /** Lists that the request is accepted with this body, and returns the answer. */
  String add(String method, String target, String body) throws IOException, InterruptedException {
    HttpResponse<String> answer = send(method, target, body);
    String name = method + " " + target;
    String type = answer.headers().firstValue("content-type").orElse("").split(";")[0];
    listing.add((name + " " + body).strip(), "answers " + answer.statusCode() + " " + type);
    if (type.equals("application/json")) {
      JsonShape.add(
          name + " " + answer.statusCode() + ": ", JsonShape.parse(answer.body()), listing);
    }
    return answer.body();
  }

  /** Lists the first event with the state of the cluster. */
  void addEvents() throws IOException, InterruptedException {
    HttpResponse<Stream<String>> answer =
        client.send(request("GET", "/events", ""), HttpResponse.BodyHandlers.ofLines());
    listing.add("GET /events", "answers " + answer.statusCode());
    try (Stream<String> lines = answer.body()) {
      // With a limit, because the events never end.
      lines.limit(30).dropWhile(line -> !line.equals("event: state")).skip(1).findFirst()
          .map(data -> JsonShape.parse(data.substring("data:".length())))
          .ifPresent(state -> JsonShape.add("GET /events state: ", fixed(state), listing));
    }
  }

  /** Without the parts whose content depends on the moment, or that other requests show. */
  private static JsonNode fixed(JsonNode state) {
    for (String part
        : List.of("/sample/latency", "/sample/troubles", "/warnings", "/status", "/members")) {
      if (state.at(part) instanceof ContainerNode<?> content) {
        content.removeAll();
      }
    }
    return state;
  }

  HttpResponse<String> send(String method, String target, String body)
      throws IOException, InterruptedException {
    return client.send(request(method, target, body), HttpResponse.BodyHandlers.ofString());
  }

  private HttpRequest request(String method, String target, String body) {
    return HttpRequest.newBuilder(URI.create("http://" + server + target))
        .timeout(Duration.ofMinutes(1)).header("Content-Type", "application/json")
        .method(method, HttpRequest.BodyPublishers.ofString(body)).build();
  }
}
