package io.synod.admin.http;

import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.QueryStringDecoder;
import java.util.List;
import java.util.Optional;

/** A complete request; the URI is unchanged, and the body is shared. */
public record AdminRequest(HttpMethod method, String uri, byte[] body) {
  /** The path without the query. */
  public String path() {
    return new QueryStringDecoder(uri).path();
  }

  /** As {@link #parameter} for one that may be missing. */
  public Optional<String> optional(String name) {
    return new QueryStringDecoder(uri).parameters().containsKey(name)
        ? Optional.of(parameter(name)) : Optional.empty();
  }

  /** The same for a number from 0 to {@code max}. */
  public int number(String name, int usual, int max) {
    String text = optional(name).orElse("" + usual);
    if (!text.matches("[0-9]{1,9}") || Integer.parseInt(text) > max) {
      throw new IllegalArgumentException("expected a number from 0 to " + max + " as " + name);
    }
    return Integer.parseInt(text);
  }

  /**
   * The query parameter of this name. Throws an IllegalArgumentException unless it occurs exactly
   * once.
   */
  public String parameter(String name) {
    List<String> values = new QueryStringDecoder(uri).parameters().getOrDefault(name, List.of());
    if (values.size() != 1) {
      throw new IllegalArgumentException(
          "expected the parameter '" + name + "', as in " + path() + "?" + name + "=n2");
    }
    return values.get(0);
  }
}
