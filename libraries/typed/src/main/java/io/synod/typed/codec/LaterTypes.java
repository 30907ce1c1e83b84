package io.synod.typed.codec;

import com.esotericsoftware.kryo.kryo5.Kryo;
import com.esotericsoftware.kryo.kryo5.KryoException;
import com.esotericsoftware.kryo.kryo5.Registration;
import com.esotericsoftware.kryo.kryo5.Serializer;
import io.synod.typed.Command;
import io.synod.typed.Context;
import io.synod.typed.Executed;
import io.synod.typed.Housekeeping;
import java.util.List;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Reads what later versions of the application have added, so that a client can leave it out. The
 * bytes have no lengths of fields, so only the layout of the cluster tells where one ends. Replicas
 * never use this: they must understand all that they apply.
 */
final class LaterTypes {
  private static final Pattern GENERIC = Pattern.compile("(\\w+)<(.+)>");

  private final Schema schema;

  /** In the place of a command of Synod's own, which no consumer gets to see. */
  private record Unread() implements Command<Object, Void>, Housekeeping {
    @Override
    public Void apply(Object state, Context context) {
      throw new IllegalStateException("only clients leave a command unread");
    }
  }

  LaterTypes(Schema schema) {
    this.schema = schema;
  }

  /** For a Kryo that has the types of this release, with their numbers above {@code first}. */
  void addTo(Kryo kryo, int first) {
    for (TypeLayout type : schema.later()) {
      Registration known = kryo.getRegistration(first + type.number());
      if (known == null) {
        kryo.getClassResolver().register(
            new Registration(Unknown.class, unknown(type), first + type.number()));
      } else if (known.getSerializer() instanceof RecordSerializer record) {
        record.leaveOut(fieldsOf(type, record.fields().size()));
        if (Executed.class.isAssignableFrom(known.getType())) {
          known.setSerializer(ofOwnCommand(record));
        }
      }
    }
  }

  /** A consumer needs only the events of a transaction, so it need not know the parts. */
  private static Serializer<Object> ofOwnCommand(RecordSerializer record) {
    return reading(in -> {
      in.leaveOut(reading(same -> record.read(null, same, Command.class)));
      return new Unread();
    }).serializer();
  }

  private Serializer<Object> unknown(TypeLayout type) {
    String what = "a " + type.name() + " of version " + type.since();
    List<ValueCodec> fields = fieldsOf(type, 0);
    return reading(in -> {
      if (type.kind().startsWith("enum")) {
        in.readVarInt(true);
      } else if (type.kind().equals("value")) {
        in.block();
      } else {
        return in.record(() -> readRecord(in, what, fields));
      }
      return in.unknown(what);
    }).serializer();
  }

  private static Object readRecord(Decoder in, String what, List<ValueCodec> fields) {
    boolean nulls = in.takes(Encoder.WITH_NULLS);
    int count = in.size();
    if (count > fields.size()) {
      throw new KryoException(what + " with " + count + " fields");
    }
    fields.subList(0, count).forEach(field -> in.leaveOut(nulls ? field.orNull() : field));
    return in.unknown(what);
  }

  private List<ValueCodec> fieldsOf(TypeLayout type, int from) {
    // Each value has the number of its record, so the possible numbers do not matter.
    return type.parts().stream().skip(from)
        .map(part -> named(TypeLayout.NUMBERS.matcher(part.type()).replaceAll("Object"), 0))
        .toList();
  }

  /** The inverse of {@link ValueCodec#name}. */
  private ValueCodec named(String name, int depth) {
    Matcher generic = GENERIC.matcher(name);
    if (!generic.matches() || depth > Codec.MAX_DEPTH) {
      return plain(name);
    }
    String kind = generic.group(1).equals("Table") ? "Map" : generic.group(1);
    String arguments = generic.group(2);
    if (kind.equals("Optional")) {
      return ValueCodecs.optional(named(arguments, depth + 1));
    }
    int comma = outerComma(arguments);
    return Stream.of(Container.values()).filter(one -> one.behaviour().equals(kind)).findFirst()
        .map(container -> comma < 0 ? ValueCodecs.collection(named(arguments, depth + 1), container)
            : ValueCodecs.map(named(arguments.substring(0, comma), depth + 1),
                named(arguments.substring(comma + 1), depth + 1), container))
        .orElseGet(() -> plain(name));
  }

  private static int outerComma(String arguments) {
    int open = 0;
    for (int i = 0; i < arguments.length(); i++) {
      char next = arguments.charAt(i);
      open += next == '<' ? 1 : next == '>' ? -1 : 0;
      if (next == ',' && open == 0) {
        return i;
      }
    }
    return -1;
  }

  private ValueCodec plain(String name) {
    if (name.endsWith("Object")
        || schema.extensions().values().stream().map(Class::getSimpleName).anyMatch(name::equals)) {
      return reading(Decoder::object);
    }
    return Stream.of(JdkValues.NUMBERED, JdkValues.UNNUMBERED).flatMap(all -> all.values().stream())
        .filter(codec -> codec.name().equals(name)).findFirst().orElseGet(() -> reading(in -> {
          throw new KryoException("it has a field of the type " + name + ": upgrade Synod here");
        }));
  }

  private static ValueCodec reading(Function<Decoder, Object> reader) {
    return new ValueCodec("", null, reader, null);
  }
}
