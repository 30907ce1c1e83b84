package io.synod.server.http;

import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.QueryStringDecoder;
import java.util.List;

/** A complete request; the URI is unchanged, and the body is shared. */
public record AdminRequest(HttpMethod method, String uri, byte[] body) {
  /** The path without the query. */
  public String path() {
    return new QueryStringDecoder(uri).path();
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
