package io.synod.server.admin;

import com.fasterxml.jackson.databind.ObjectMapper;

/** In a class of its own, so that a server loads Jackson for the first request, not to start. */
final class Json {
  static final ObjectMapper MAPPER = new ObjectMapper();

  private Json() {}
}
