package io.synod.admin.http;

import com.fasterxml.jackson.databind.ObjectMapper;

/** In a class of its own, so that a server loads Jackson for the first request, not to start. */
public final class Json {
  public static final ObjectMapper MAPPER = new ObjectMapper();

  private Json() {}
}
