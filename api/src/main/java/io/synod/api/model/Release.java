package io.synod.api.model;

import java.io.IOException;
import java.io.InputStream;
import java.util.Properties;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The build of Synod that runs in this JVM. The commit identifies it, because several releases can
 * have one version number. Any thread; no method blocks.
 */
public final class Release {
  private static final String UNKNOWN = "unknown";
  private static final Pattern COMMIT = Pattern.compile("([0-9a-f]{8})[0-9a-f]{32,}(-dirty|)");
  private static final Release CURRENT = new Release(ofThisJar());

  private final String version;
  private final String commit;

  Release(Properties build) {
    String number = build.getProperty("version", "");
    this.version = number.matches("[0-9].*") ? number : UNKNOWN;
    this.commit = commit(build);
  }

  /** The release of these classes. */
  public static Release current() {
    return CURRENT;
  }

  private static Properties ofThisJar() {
    Properties build = new Properties();
    try (InputStream in = Release.class.getResourceAsStream("release.properties")) {
      if (in != null) {
        build.load(in);
      }
      return build;
    } catch (IOException e) {
      return new Properties(); // only messages need the name
    }
  }

  /** An archive comes first: its files may have been put into a repository of their own. */
  private static String commit(Properties build) {
    return Stream.of("archive", "checkout")
        .map(key -> COMMIT.matcher(build.getProperty(key, "")))
        .filter(Matcher::matches).map(hash -> hash.group(1) + hash.group(2))
        .findFirst().orElse(UNKNOWN);
  }

  /** The Maven version, such as {@code 1.2.0}; {@code unknown} if Maven has not built this jar. */
  public String version() {
    return version;
  }

  /**
   * The first digits of the commit, with {@code -dirty} if files had been changed since;
   * {@code unknown} if the sources came neither from a checkout nor from {@code git archive}.
   */
  public String commit() {
    return commit;
  }

  /**
   * The message for data that this release cannot read because of its format. It names both
   * versions, this release, and the next step. Storage plugins can use it, too.
   *
   * @param what the subject of the sentence, such as the path of a file
   * @param found the version of the data
   * @param supported the latest version that this release reads
   */
  public String cannotRead(Object what, long found, long supported) {
    return what + " has format version " + found + ", but this release reads version " + supported
        + ": run the release that wrote it (this is " + this + ")";
  }

  /**
   * The message for two programs without a common protocol. It names both releases.
   *
   * @param self the program that runs this release, such as the id of a node
   * @param otherRelease the release of {@code other}, in the form of {@link #toString}
   */
  public String cannotTalk(Object self, Object other, String otherRelease) {
    return other + " runs " + otherRelease + ", and " + self + " runs " + this
        + ": these releases cannot talk to each other";
  }

  /** Version and commit, for messages: {@code synod 1.2.0, commit 1a2b3c4d}. */
  @Override
  public String toString() {
    return "synod " + version + ", commit " + commit;
  }
}
