package io.synod.commands.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.synod.api.replication.StateMachine;
import io.synod.commands.cli.CommandFailedException;
import jakarta.inject.Inject;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

class NamedMachineTest {
  private static final StateMachine MACHINE = (StateMachine) Proxy.newProxyInstance(
      StateMachine.class.getClassLoader(), new Class<?>[] {StateMachine.class},
      (proxy, method, arguments) -> null);

  @TempDir
  private Path directory;

  static class Beans {
    StateMachine machine() {
      return MACHINE;
    }

    static Supplier<StateMachine> supplier() {
      return () -> MACHINE;
    }
  }

  static class Injected implements Supplier<StateMachine> {
    @Inject
    int fee;

    @Override
    public StateMachine get() {
      return MACHINE;
    }
  }

  private StateMachine create(String name) {
    return new NamedMachine(getClass().getName() + "$" + name, getClass().getClassLoader())
        .create(Optional.empty());
  }

  @ParameterizedTest
  @ValueSource(strings = {"Beans#machine", "Beans#supplier"})
  void theMethodOfABeanNeedNotBePublic(String name) {
    assertThat(create(name)).isSameAs(MACHINE);
  }

  @ParameterizedTest
  @CsvSource({"Missing, --jar", "Beans, is no StateMachine", "Beans#, CLASS#METHOD",
      "Injected, only a container"})
  void aRefusalNamesItsCause(String name, String cause) {
    assertThatThrownBy(() -> create(name)).isInstanceOf(CommandFailedException.class)
        .hasMessageContaining(cause);
  }

  private static byte[] zip(Map<String, byte[]> files) throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (ZipOutputStream zip = new ZipOutputStream(bytes)) {
      for (Map.Entry<String, byte[]> file : files.entrySet()) {
        zip.putNextEntry(new ZipEntry(file.getKey()));
        zip.write(file.getValue());
      }
    }
    return bytes.toByteArray();
  }

  private static byte[] jarOf(Class<?> type) throws IOException {
    String name = type.getName().replace('.', '/') + ".class";
    try (InputStream in = type.getResourceAsStream("/" + name)) {
      return zip(Map.of(name, in.readAllBytes()));
    }
  }

  @Test
  void anApplicationHasItsOwnLibrariesButSharesSynod() throws Exception {
    Path jar = Files.write(directory.resolve("my shop.jar"), zip(Map.of(
        "BOOT-INF/classes/prices", new byte[1], "BOOT-INF/lib/api.jar", jarOf(StateMachine.class),
        "BOOT-INF/lib/picocli.jar", jarOf(CommandLine.class))));
    try (ApplicationJars jars = new ApplicationJars(List.of(jar))) {
      assertThat(jars.getResource("prices")).isNotNull();
      assertThat(jars.loadClass(CommandLine.class.getName()).getClassLoader()).isSameAs(jars);
      assertThat(jars.loadClass(StateMachine.class.getName())).isSameAs(StateMachine.class);
    }
  }

  @Test
  void aMissingJarIsRefused() {
    assertThatThrownBy(() -> new ApplicationJars(List.of(directory.resolve("shop.jar"))))
        .hasMessageContainingAll("--jar", "shop.jar");
  }
}
