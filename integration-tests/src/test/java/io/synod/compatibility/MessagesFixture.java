package io.synod.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.synod.api.format.Feature;
import io.synod.api.message.ClientMessage;
import io.synod.api.message.Message;
import io.synod.api.storage.DurableRecord;
import io.synod.api.transport.MessageCodec;
import io.synod.codec.KryoCodec;
import java.io.IOException;
import java.lang.reflect.Field;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The bytes of every message and journal record, one file each. The JSON has, for each family, the
 * version of its format and of its gate, all types that the release had, and the fields of each
 * sample.
 */
final class MessagesFixture implements Fixture {
  private static final String HANDSHAKE = "io.synod.codec.handshake.Handshake";

  private enum Family {
    PEER(Message.class), CLIENT(ClientMessage.class), JOURNAL(DurableRecord.class);

    private final Class<?> type;

    Family(Class<?> type) {
      this.type = type;
    }

    String label() {
      return name().toLowerCase(Locale.ROOT);
    }

    byte[] encode(Object sample) {
      MessageCodec codec = new KryoCodec();
      ByteBuffer encoded = switch (this) {
        case PEER -> codec.encode((Message) sample);
        case CLIENT -> codec.encodeClient((ClientMessage) sample);
        case JOURNAL -> codec.encodeRecord((DurableRecord) sample);
      };
      byte[] bytes = new byte[encoded.remaining()];
      encoded.get(bytes);
      return bytes;
    }

    Object decode(byte[] bytes) throws MessageCodec.MalformedException {
      MessageCodec codec = new KryoCodec();
      return switch (this) {
        case PEER -> codec.decode(ByteBuffer.wrap(bytes));
        case CLIENT -> codec.decodeClient(ByteBuffer.wrap(bytes));
        case JOURNAL -> codec.decodeRecord(ByteBuffer.wrap(bytes));
      };
    }

    /** The oldest version that this release may write; a node writes what its peer can read. */
    int version() throws ReflectiveOperationException {
      return this == JOURNAL ? constant("io.synod.codec.JournalRecords", "VERSION")
          : constant(HANDSHAKE, "MIN_VERSION");
    }

    /**
     * The version that a reader must have announced before it gets a new type. A client announces
     * it in the handshake, or by its greeting, whose versions are -1, -2 and so on.
     */
    int gate() throws ReflectiveOperationException {
      return this == CLIENT
          ? constant(HANDSHAKE, "MAX_VERSION") - (int) ClientMessage.Ping.JOIN_GREETING
          : Feature.HIGHEST_LEVEL;
    }

    private static int constant(String type, String name) throws ReflectiveOperationException {
      Field constant = Class.forName(type).getDeclaredField(name);
      constant.setAccessible(true);
      return constant.getInt(null);
    }
  }

  @Override
  public String name() {
    return "messages";
  }

  @Override
  public JsonNode write(Path directory) throws Exception {
    ObjectNode expected = JsonNodeFactory.instance.objectNode();
    for (Family family : Family.values()) {
      ObjectNode stored = expected.putObject(family.label()).put("version", family.version())
          .put("gate", family.gate());
      types(family.type).sorted().forEach(stored.putArray("types")::add);
      ObjectNode samples = stored.putObject("samples");
      for (Object sample : samples().stream().filter(family.type::isInstance).toList()) {
        String file = family.label() + "-" + samples.size() + "-" + name(sample.getClass());
        Files.write(directory.resolve(file), family.encode(sample));
        samples.set(file, Fields.of(sample));
      }
      samples.valueStream().collect(Collectors.groupingBy(sample -> sample.get(Fields.TYPE)))
          .forEach(MessagesFixture::checkThatFieldsDiffer);
    }
    return expected;
  }

  /** Nobody would notice if two fields that are equal in all samples changed their places. */
  private static void checkThatFieldsDiffer(JsonNode type, List<JsonNode> samples) {
    assertThat(samples.get(0).propertyStream().map(field ->
        samples.stream().map(sample -> sample.get(field.getKey())).toList()))
        .as("the values of each field of %s; add a sample in which they differ", type)
        .doesNotHaveDuplicates();
  }

  /** Those of the codec's own tests, which are no dependency of this module. */
  private static List<?> samples() throws IOException, ReflectiveOperationException {
    URL[] tests = {Path.of("../common/codec/target/test-classes").toUri().toURL()};
    try (URLClassLoader loader = new URLClassLoader(tests, Fixture.class.getClassLoader())) {
      return (List<?>) loader.loadClass("io.synod.codec.ReleaseSamples").getMethod("all")
          .invoke(null);
    }
  }

  private static Stream<String> types(Class<?> type) {
    return type.isSealed()
        ? Stream.of(type.getPermittedSubclasses()).flatMap(MessagesFixture::types).distinct()
        : Stream.of(name(type));
  }

  private static String name(Class<?> type) {
    return type.getName().substring(type.getPackageName().length() + 1).replace('$', '.');
  }

  @Override
  public void check(Path directory, JsonNode expected) throws Exception {
    for (Family family : Family.values()) {
      JsonNode stored = expected.required(family.label());
      boolean raised = family.version() > stored.required("version").asInt();
      Set<String> sampled = new TreeSet<>();
      for (Map.Entry<String, JsonNode> sample : stored.required("samples").properties()) {
        String file = sample.getKey();
        byte[] bytes = Files.readAllBytes(directory.resolve(file));
        Object decoded = decode(family, file, bytes);
        Fields.check(file, decoded, sample.getValue());
        if (!raised) {
          assertThat(family.encode(decoded)).asHexString()
              .as("%s: other bytes need a new version of the format", file)
              .isEqualToIgnoringCase(HexFormat.of().formatHex(bytes));
        }
        sampled.add(name(decoded.getClass()));
      }
      assertThat(sampled).as("the types with a sample, among all that the release had")
          .containsAll(stored.required("types").valueStream().map(JsonNode::asText).toList());
      if (family.gate() <= stored.required("gate").asInt()) {
        assertThat(types(family.type)).as("that release cannot read a new type: raise"
            + " Feature.HIGHEST_LEVEL (for clients Handshake.MAX_VERSION, or use a new"
            + " Ping.GREETING), and use the type only when that version is agreed")
            .isSubsetOf(sampled);
      }
    }
  }

  private static Object decode(Family family, String file, byte[] bytes) {
    try {
      return family.decode(bytes);
    } catch (MessageCodec.MalformedException e) {
      throw new AssertionError(file + " cannot be read any more", e);
    }
  }
}
