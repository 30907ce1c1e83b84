package io.synod.admin.http;

import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.synod.api.message.KnownError;
import java.io.InputStream;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * The paths of an {@link HttpPort}, and what answers a request to each of them. Complete before the
 * port is started; then requests come on the port's thread, which must not be blocked.
 */
public final class HttpRoutes {
  /** Answers a request. An IllegalArgumentException means that the request is wrong. */
  public interface Route extends Function<AdminRequest, CompletionStage<AdminResponse>> {}

  /** Answers a request whose body may have any length. Another thread must read the body. */
  public interface Upload
      extends BiFunction<AdminRequest, InputStream, CompletionStage<AdminResponse>> {}

  private final Map<String, Map<HttpMethod, Route>> routes = new LinkedHashMap<>();
  private final Map<String, Function<AdminRequest, CompletionStage<InputStream>>> streams =
      new LinkedHashMap<>();
  private final Map<String, Upload> uploads = new LinkedHashMap<>();
  private final Map<String, String> absent = new LinkedHashMap<>();
  private final Set<String> takeBody = new HashSet<>();

  /** Answers GET. */
  public HttpRoutes get(String path, Route route) {
    return add(path, HttpMethod.GET, route);
  }

  /** Answers POST without a body. */
  public HttpRoutes post(String path, Route route) {
    return add(path, HttpMethod.POST, route);
  }

  /** Answers POST with a body in JSON, which may be empty. */
  public HttpRoutes postWithBody(String path, Route route) {
    takeBody.add(path);
    return add(path, HttpMethod.POST, route);
  }

  /** Answers POST without a body with a stream of any length. */
  public HttpRoutes stream(
      String path, Function<AdminRequest, CompletionStage<InputStream>> content) {
    streams.put(path, content);
    return post(path, request -> AdminResponse.refusal(
        HttpResponseStatus.BAD_REQUEST, path + " answers with a stream"));
  }

  /** The stream to answer with, if the request asks for one. */
  Optional<CompletionStage<InputStream>> stream(AdminRequest request) {
    boolean asks = request.method().equals(HttpMethod.POST) && request.body().length == 0;
    return Optional.ofNullable(asks ? streams.get(request.path()) : null)
        .map(content -> CompletableFuture.completedFuture(request).thenCompose(content));
  }

  /** Answers POST with a body of bytes. */
  public HttpRoutes upload(String path, Upload route) {
    uploads.put(path, route);
    return post(path, request -> route.apply(request, InputStream.nullInputStream()));
  }

  /** What takes the body of that request, if it is an upload. Its stage never fails. */
  Optional<Function<InputStream, CompletionStage<AdminResponse>>> upload(AdminRequest head) {
    Upload route = head.method().equals(HttpMethod.POST)
        ? uploads.get(head.uri().split("[?]", 2)[0]) : null;
    return Optional.ofNullable(route).map(found -> body -> answer(() -> found.apply(head, body)));
  }

  /** Says why this port lacks a path that other ports have, unless it does have it. */
  public HttpRoutes absent(String path, String why) {
    absent.put(path, why);
    return this;
  }

  /** Serves resources beside a class under their names, and the first one also at {@code /}. */
  public HttpRoutes files(Class<?> beside, String... names) {
    for (String name : names) {
      Route file = request ->
          CompletableFuture.completedFuture(AdminResponse.resource(beside, name));
      if (routes.isEmpty()) {
        get("/", file);
      }
      get("/" + name, file);
    }
    return this;
  }

  private HttpRoutes add(String path, HttpMethod method, Route route) {
    routes.computeIfAbsent(path, p -> new LinkedHashMap<>()).put(method, route);
    return this;
  }

  /** Answers a request. Never throws, and the stage never fails. */
  CompletionStage<AdminResponse> answer(AdminRequest request) {
    return answer(() -> route(request));
  }

  private static CompletionStage<AdminResponse> answer(
      Supplier<CompletionStage<AdminResponse>> route) {
    CompletionStage<AdminResponse> answer;
    try {
      answer = route.get();
    } catch (RuntimeException e) {
      answer = CompletableFuture.failedFuture(e);
    }
    return answer.exceptionally(HttpRoutes::failed);
  }

  static AdminResponse failed(Throwable failure) {
    return AdminResponse.failed(AdminResponse.cause(failure) instanceof IllegalArgumentException
        ? HttpResponseStatus.BAD_REQUEST : HttpResponseStatus.SERVICE_UNAVAILABLE, failure);
  }

  private CompletionStage<AdminResponse> route(AdminRequest request) {
    String path = request.path();
    Map<HttpMethod, Route> methods = routes.get(path);
    if (methods == null) {
      return AdminResponse.refusal(HttpResponseStatus.NOT_FOUND, absent.getOrDefault(path,
          "there is no " + path + KnownError.UNKNOWN_PATH.words()
              + String.join(", ", routes.keySet())));
    }
    Route route = methods.get(request.method());
    if (route == null) {
      return AdminResponse.refusal(HttpResponseStatus.METHOD_NOT_ALLOWED, path + " takes "
          + methods.keySet().stream().map(HttpMethod::name).sorted()
              .collect(Collectors.joining(" or ")));
    }
    if (request.body().length > 0 && !takeBody.contains(path)) {
      return AdminResponse.refusal(HttpResponseStatus.BAD_REQUEST, path + " takes no body");
    }
    return route.apply(request);
  }
}
