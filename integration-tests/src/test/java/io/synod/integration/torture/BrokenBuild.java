package io.synod.integration.torture;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.integration.harness.Examples;
import io.synod.integration.packaging.ThisBuild;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import javax.tools.ToolProvider;

/**
 * Synod with one wrong piece of code, to see that a test finds it.
 *
 * @param source the source file, from the root of the project
 * @param right its text that is replaced
 * @param wrong the text that takes its place
 */
record BrokenBuild(String source, String right, String wrong) {
  /** Compiles the wrong class into a directory; returns the class path of the broken build. */
  String classPath(Path directory) throws IOException {
    String text = Files.readString(Examples.root().resolve(source));
    assertThat(text).as("the code that this test breaks has changed").containsOnlyOnce(right);
    Path file = directory.resolve(Path.of(source).getFileName());
    Files.writeString(file, text.replace(right, wrong));
    Path classes = Files.createDirectories(directory.resolve("broken"));
    String healthy = System.getProperty("java.class.path");
    int errors = ToolProvider.getSystemJavaCompiler().run(null, null, null, List.of(
        "-d", classes.toString(), "-cp", healthy, "-proc:none", file.toString())
        .toArray(String[]::new));
    assertThat(errors).isZero();
    return classes + File.pathSeparator + ThisBuild.classPath();
  }
}
