package io.synod.commands.client;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.TextNode;
import io.synod.security.PlainText;

/** Reads the answers of a node for a terminal: each text in them becomes {@link PlainText}. */
final class PlainJson extends JsonNodeFactory {
  static final ObjectMapper MAPPER = new ObjectMapper().setNodeFactory(new PlainJson());
  private static final long serialVersionUID = 1L;

  private PlainJson() {}

  @Override
  public TextNode textNode(String text) {
    return super.textNode(PlainText.line(text));
  }
}
