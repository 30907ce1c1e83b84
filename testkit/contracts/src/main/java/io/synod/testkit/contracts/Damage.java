package io.synod.testkit.contracts;

import io.synod.testkit.contracts.StoreImage.Place;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * One fault in the files of a store whose format is unknown. It aims at the places where known
 * random bytes are found, and at some others in each file.
 *
 * @param what for the message of a failure
 * @param image makes the damaged files; lazily, because they may be large
 */
record Damage(String what, Path file, Supplier<StoreImage> image) {
  /** Makes the faults of one kind; {@code targets} were stored, and are random. */
  interface Kind {
    Stream<Damage> in(StoreImage image, List<byte[]> targets);
  }

  /** Hits the content, and the lengths and checksums that usually come before it. */
  static Stream<Damage> flippedBits(StoreImage image, List<byte[]> targets) {
    return places(image, targets, 5, -1, -6, -11).stream().map(place ->
        new Damage("a flipped bit at offset " + place.offset(), place.file(), () -> {
          byte[] content = image.files().get(place.file()).clone();
          content[place.offset()] ^= 1;
          return image.with(place.file(), content);
        }));
  }

  /** Cuts within records, and where a header of 8 or 16 bytes would begin. */
  static Stream<Damage> cuts(StoreImage image, List<byte[]> targets) {
    return places(image, targets, 5, -8, -16).stream().map(place ->
        new Damage("a cut at offset " + place.offset(), place.file(), () -> image.with(
            place.file(), Arrays.copyOf(image.files().get(place.file()), place.offset()))));
  }

  static Stream<Damage> lostFiles(StoreImage image) {
    return image.files().keySet().stream()
        .map(file -> new Damage("the loss", file, () -> image.without(file)));
  }

  private static Set<Place> places(StoreImage image, List<byte[]> targets, int... distances) {
    Set<Place> places = new LinkedHashSet<>();
    for (byte[] target : targets) {
      for (Place found : image.find(target)) {
        Arrays.stream(distances).map(distance -> found.offset() + distance).filter(at -> at >= 0)
            .forEach(at -> places.add(new Place(found.file(), at)));
      }
    }
    Random random = new Random(1);
    for (Path file : image.files().keySet()) {
      int used = image.used(file);
      if (used > 1) {
        // The very last byte is often only the end of a line.
        Stream.of(0, random.nextInt(used), used - 2).forEach(at -> places.add(new Place(file, at)));
      }
    }
    return places;
  }

  @Override
  public String toString() {
    return what + " of " + file;
  }
}
