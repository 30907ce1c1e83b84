package io.synod.spring;

import java.io.IOException;
import java.io.Reader;
import java.io.UncheckedIOException;
import java.util.Optional;
import org.springframework.boot.context.properties.source.ConfigurationProperty;
import org.springframework.boot.origin.Origin;
import org.springframework.boot.origin.PropertySourceOrigin;
import org.springframework.boot.origin.TextResourceOrigin;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.events.Event;
import org.yaml.snakeyaml.events.ScalarEvent;
import org.yaml.snakeyaml.reader.UnicodeReader;

/**
 * A value in a YAML file that Spring has turned into a number or a flag with another text, such as
 * {@code 012345} into 5349. The text cannot be recovered for {@code null}, {@code ~} or a value
 * that begins with {@code #}, nor for one that comes from another property or from a configuration
 * server.
 *
 * @param written the text in the file
 */
record RetypedValue(String written, TextResourceOrigin where) {
  /** Empty if the property has the text of its source. Reads the file again. */
  static Optional<RetypedValue> of(ConfigurationProperty property) {
    Object value = property.getValue();
    Origin origin = property.getOrigin() instanceof PropertySourceOrigin source
        ? source.getOrigin() : property.getOrigin();
    if ((value instanceof Number || value instanceof Boolean)
        && origin instanceof TextResourceOrigin where
        && where.getResource() != null && where.getLocation() != null) {
      return textAt(where).filter(text -> !text.equals(value.toString()))
          .map(text -> new RetypedValue(text, where));
    }
    return Optional.empty();
  }

  private static Optional<String> textAt(TextResourceOrigin where) {
    try (Reader in = new UnicodeReader(where.getResource().getInputStream())) {
      for (Event event : new Yaml().parse(in)) {
        if (event instanceof ScalarEvent scalar
            && scalar.getStartMark().getLine() == where.getLocation().getLine()
            && scalar.getStartMark().getColumn() == where.getLocation().getColumn()) {
          return Optional.of(scalar.getValue());
        }
      }
      return Optional.empty();
    } catch (IOException e) {
      throw new UncheckedIOException(where + " cannot be read", e);
    }
  }
}
