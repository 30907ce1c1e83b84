package io.synod.admin.http;

import com.fasterxml.jackson.core.JsonProcessingException;
import io.netty.handler.codec.http.HttpResponseStatus;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;

/** A status code and a body of this type, usually JSON. */
public record AdminResponse(HttpResponseStatus status, String type, byte[] body) {
  private static final String JSON = "application/json";

  /** Success, with a JSON object. */
  public static AdminResponse ok(Map<String, ?> fields) {
    return of(HttpResponseStatus.OK, fields);
  }

  /** A failure, with a human-readable sentence. */
  public static AdminResponse error(HttpResponseStatus status, String message) {
    return of(status, Map.of("error", message));
  }

  /** The same as a completed stage. */
  public static CompletionStage<AdminResponse> refusal(HttpResponseStatus status, String message) {
    return CompletableFuture.completedFuture(error(status, message));
  }

  /** The answer to a request that failed with this exception. */
  public static AdminResponse failed(HttpResponseStatus status, Throwable failure) {
    return error(status, reason(failure));
  }

  /** The cause inside the exceptions that stages wrap around it. */
  public static Throwable cause(Throwable failure) {
    Throwable cause = failure;
    while (cause instanceof CompletionException && cause.getCause() != null) {
      cause = cause.getCause();
    }
    return cause;
  }

  /** The message of the cause, or its class if it has none. */
  public static String reason(Throwable failure) {
    Throwable cause = cause(failure);
    return cause.getMessage() == null ? cause.toString() : cause.getMessage();
  }

  /** A text of a type such as html. */
  public static AdminResponse text(String type, String text) {
    return new AdminResponse(HttpResponseStatus.OK, "text/" + type + "; charset=utf-8",
        text.getBytes(StandardCharsets.UTF_8));
  }

  /** A file beside a class. */
  public static AdminResponse resource(Class<?> beside, String name) {
    try (InputStream in = beside.getResourceAsStream(name)) {
      if (in == null) {
        throw new FileNotFoundException(name + " is missing in the jar of " + beside.getName());
      }
      String kind = name.substring(name.lastIndexOf('.') + 1);
      return text(kind.equals("js") ? "javascript" : kind,
          new String(in.readAllBytes(), StandardCharsets.UTF_8));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Any status, with a JSON object. */
  public static AdminResponse of(HttpResponseStatus status, Map<String, ?> fields) {
    try {
      return new AdminResponse(status, JSON, Json.MAPPER.writeValueAsBytes(fields));
    } catch (JsonProcessingException e) {
      throw new IllegalStateException("the answer cannot be written as JSON", e);
    }
  }
}
