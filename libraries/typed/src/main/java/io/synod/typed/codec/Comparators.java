package io.synod.typed.codec;

import com.esotericsoftware.kryo.kryo5.KryoException;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;

/** The bytes of a comparator: 0 and a record or enum, or the number of one of the JDK's. */
final class Comparators {
  static final String REMEDY = "let an enum or a record implement Comparator, and add it to Types";
  /** Numbered from 1, so new ones come last. */
  private static final List<Comparator<String>> OF_JDK = List.of(
      Comparator.naturalOrder(), Comparator.reverseOrder(), String.CASE_INSENSITIVE_ORDER,
      Collections.reverseOrder(String.CASE_INSENSITIVE_ORDER));

  private Comparators() {}

  static boolean canWrite(Comparator<?> order) {
    return OF_JDK.contains(order) || order instanceof Record || order instanceof Enum<?>;
  }

  static String whyNot(Comparator<?> order) {
    Class<?> type = order.getClass();
    return "has a " + (type.isSynthetic() ? "lambda" : type.getName()) + " as its comparator,"
        + " which cannot be stored: " + (type.getName().endsWith("NaturalOrdering") // of Guava
            ? "add the elements to a new TreeSet or TreeMap without a comparator, or with"
                + " Comparator.reverseOrder()"
            : REMEDY);
  }

  static void write(Encoder out, Comparator<?> order) {
    int number = OF_JDK.indexOf(order) + 1;
    out.writeByte(number);
    if (number == 0) {
      out.object(order);
    }
  }

  static Comparator<?> read(Decoder in) {
    int number = in.readByteUnsigned();
    if (number > 0 && number <= OF_JDK.size()) {
      return OF_JDK.get(number - 1);
    }
    Object own = number == 0 ? in.object() : null;
    if (own instanceof Comparator<?> order) {
      return order;
    } else if (own instanceof Unknown) {
      return OF_JDK.get(0); // the collection stays empty, and is left out
    }
    throw new KryoException("no comparator");
  }
}
