package io.synod.testkit.diagram;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** The pictures in docs/images that tests draw. */
public final class ManualPictures {

  private static final Path DIRECTORY = Path.of("../../docs/images");
  /** With this property the tests write the pictures instead of comparing them. */
  private static final boolean RENEW = Boolean.getBoolean("synod.renew-diagrams");
  private static final String COMMAND = "mvn test -pl testkit/simulator -am"
      + " -Dtest='*Diagram*Test' -Dtest.excluded=docs -Dsurefire.failIfNoSpecifiedTests=false"
      + " -Dsynod.renew-diagrams=true, and look at them";

  private ManualPictures() {}

  public static void assertUpToDate(String name, String picture) throws IOException {
    Path file = DIRECTORY.resolve(name + ".svg");
    if (RENEW) {
      Files.createDirectories(file.getParent());
      Files.writeString(file, picture);
    }
    assertThat(picture).as("renew the pictures by " + COMMAND).isEqualTo(Files.readString(file));
  }
}
