package io.synod.rules;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Rules for single files that Checkstyle does not have. */
final class TidyRules {
  /** These divide what a JVM has only once among its nodes: the heap, directories and ports. */
  private static final Set<String> OF_THE_PROCESS =
      Set.of("HeapClaim.java", "StateHeap.java", "StoreGuard.java", "TestContexts.java");
  private static final int LINES_MAX = 600;

  private static final Pattern SLEEP =
      Pattern.compile("\\bThread\\s*\\.\\s*sleep\\b|\\bTimeUnit\\s*\\.\\s*\\w+\\s*\\.\\s*sleep\\b");

  /** A new latch that gets a name (group 1), or that is awaited at once. */
  private static final Pattern LATCH = Pattern.compile(
      "(\\w+)\\s*=\\s*new\\s+CountDownLatch\\b|new\\s+CountDownLatch\\(\\w+\\)\\s*\\.\\s*await");

  private static final Pattern PARK = Pattern.compile("\\bpark(Nanos|Until)\\s*\\(");

  private static final Pattern PAUSE = Pattern.compile("\\bWait\\s*\\.\\s*pause\\b");

  private static final Pattern LOCK = Pattern.compile("\\b(synchronized|volatile)\\b");

  private static final Pattern MUTABLE_CONSTANT =
      Pattern.compile(
          "\\bstatic\\s+final\\s+[^;={(]+=\\s*new\\s+(\\w+\\s*\\.\\s*)*"
              + "((Concurrent|Linked|Tree|Hash|Enum|Identity|Weak|Array|CopyOnWrite)\\w*"
              + "(Map|Set|List|Deque|Queue)|Atomic\\w+|LongAdder|StringBuilder|Random)\\b");

  /** A search in the text of an error, at once or through a variable (group 1). */
  private static final Pattern ERROR_TEXT = Pattern.compile(
      "(?s)(?:\\b(?:getMessage|detail|reason)\\(\\)\\)?"
          + "|String (\\w+) =[^;]*getMessage\\(\\)[^;]*;.{0,500}?\\b\\1)"
          + "\\s*\\.(?:contains|startsWith|endsWith|matches)\\(");
  /** These read errors of Jackson, the JVM and Redis, whose kinds have no types. */
  private static final Set<String> OF_FOREIGN_ERRORS =
      Set.of("JsonBody.java", "MemoryNeeds.java", "MasterServers.java", "RedisSession.java");

  private static final Pattern MACHINE_PATH =
      Pattern.compile("(?<![\\w.])/(?:work|root|home)/[\\w.~-]");

  private static final Pattern REGISTRY_HOST =
      Pattern.compile(
          "repo1?\\.maven\\.(apache\\.)?org|\\bpypi\\.(org|io)|registry\\.npmjs|docker\\.io"
              + "|(static\\.)?crates\\.io|proxy\\.golang\\.org|rubygems\\.org|jitpack\\.io");

  private static final Pattern SUPPRESSION =
      Pattern.compile("@SuppressWarnings\\b|@Disabled(?!\\w)(?!\\s*\\()");

  private static final Pattern PACKAGE = Pattern.compile("(?m)^\\s*package\\s+([\\w.]+)\\s*;");

  /** One violation. */
  record Finding(String path, int line, String message) {
    @Override
    public String toString() {
      return path + ":" + line + ": " + message;
    }
  }

  private final List<Finding> findings = new ArrayList<>();
  private final SourceFile file;
  private final String code;

  private TidyRules(SourceFile file) {
    this.file = file;
    this.code = file.isJava() ? JavaText.codeOnly(file.text()) : file.text();
  }

  static List<Finding> check(SourceFile file) {
    TidyRules rules = new TidyRules(file);
    rules.everyFile();
    if (file.isJava()) {
      rules.everyJavaFile();
    }
    return rules.findings;
  }

  private void everyFile() {
    refuse(file.text(), MACHINE_PATH, "names a path of one machine");
    refuse(file.text(), REGISTRY_HOST, "names a registry's host");
    int lines = file.lines().size();
    if ((file.isJava() || file.isScript()) && lines > LINES_MAX) {
      add(lines, "has " + lines + " lines, more than " + LINES_MAX);
    }
  }

  private void everyJavaFile() {
    refuse(code, SLEEP, "sleeps: wait for the event, or move the clock");
    if (!file.isMainJava()) {
      refuse(code, PARK, "sleeps: wait with Awaitility");
    }
    if (file.name().endsWith("Test.java")) {
      refuse(code, PAUSE, "sleeps: wait with Awaitility, whose during() says that nothing happens");
    }
    if (!file.isMainJava() || file.module().matches("(testkit|apps)/.*")) {
      latchesAreCountedDown();
    }
    if (file.isAlgorithm()) {
      refuse(code, LOCK, "one loop runs the algorithms: no locks in them");
    }
    if (file.isMainJava()
        && !Set.of("apps/commands", "apps/server", "apps/tools").contains(file.module())
        && !OF_THE_PROCESS.contains(file.name())) {
      refuse(code, MUTABLE_CONSTANT, "static state: two nodes must fit into one JVM");
    }
    if (file.isMainJava() && !file.module().startsWith("testkit/") // it checks what texts say
        && !OF_FOREIGN_ERRORS.contains(file.name())) {
      refuse(code, ERROR_TEXT, "decides by the text of an error: use a type, or KnownError");
    }
    suppressionsHaveReasons();
    if (!file.isForeign()) {
      packageFitsModule();
    }
  }

  /** A latch that is only awaited, and that no other file sees, is a sleep in disguise. */
  private void latchesAreCountedDown() {
    Matcher latch = LATCH.matcher(code);
    while (latch.find()) {
      int line = lineOf(code, latch.start());
      String otherUse = "\\b" + latch.group(1) + "\\b(?!\\s*(=\\s*new\\b|\\.\\s*await\\b))";
      boolean openField = file.lines().get(line - 1).matches("(?!.*\\bprivate\\b).*\\bfinal\\b.*");
      if (latch.group(1) == null || !openField && !Pattern.compile(otherUse).matcher(code).find()) {
        add(line, "sleeps: nothing counts this latch down; "
            + "use Awaitility in tests, and Wait elsewhere");
      }
    }
  }

  private void suppressionsHaveReasons() {
    Matcher suppression = SUPPRESSION.matcher(code);
    while (suppression.find()) {
      int line = lineOf(code, suppression.start());
      boolean commented =
          file.lines().get(line - 1).contains("//")
              || line > 1 && file.lines().get(line - 2).strip().startsWith("//");
      if (!commented) {
        add(line, "suppresses without a reason: say why in a comment on or above the line");
      }
    }
  }

  private void packageFitsModule() {
    if (file.module().isEmpty() || file.name().equals("module-info.java")) {
      return;
    }
    Matcher declared = PACKAGE.matcher(code);
    String name = declared.find() ? declared.group(1) : "";
    String expected = packageOf(file.module());
    Predicate<String> below = prefix -> name.equals(prefix) || name.startsWith(prefix + ".");
    if (!name.equals(file.packageName())) {
      add(1, "is in package '" + name + "' but in the directory of " + file.packageName());
    } else if (!below.test(expected)) {
      add(1, "is in package '" + name + "' but its module's is " + expected);
    }
  }

  /** The package of a module's directory: storage-plugins/file has io.synod.storage.file. */
  static String packageOf(String module) {
    if (module.matches("integration-tests.*|libraries/(core|synod)")) {
      return "io.synod";
    } else if (module.startsWith("common/client-")) {
      return module.replace("common/client-", "io.synod.client.");
    } else if (module.equals("common/injection")) {
      return "io.synod.runtime.injection";
    } else if (module.equals("libraries/admin-port")) {
      return "io.synod.admin";
    } else if (module.equals("transport-plugins/netty")) {
      return "io.synod.transport"; // it also has the base for other transports
    } else if (module.equals("testkit/junit")) {
      return "io.synod.junit";
    } else if (module.startsWith("testkit/")) {
      return "io.synod.testkit";
    }
    return "io.synod."
        + module
            .replaceFirst("^(modules|common|libraries|apps)/", "")
            .replaceFirst("-plugins/", "/")
            .replaceFirst("^(typed|host)-", "$1/")
            .replaceFirst("spring-boot(-starter)?$", "spring")
            .replace('/', '.');
  }

  private void refuse(String text, Pattern pattern, String message) {
    Matcher match = pattern.matcher(text);
    while (match.find()) {
      add(lineOf(text, match.start()), message);
    }
  }

  private void add(int line, String message) {
    findings.add(new Finding(file.path(), line, message));
  }

  private static int lineOf(String text, int offset) {
    return 1 + (int) text.substring(0, offset).chars().filter(c -> c == '\n').count();
  }
}
