package io.synod.tools.cluster;

/**
 * Limits the log of nodes when a command causes failures on purpose, because the log would hide its
 * output.
 */
public final class NodeLogs {
  private static final String LEVEL = "org.slf4j.simpleLogger.log.io.synod";
  /** Libraries such as the server of buckets. A changed default level would come too late. */
  private static final String OTHERS = "org.slf4j.simpleLogger.log.org";

  private NodeLogs() {}

  /**
   * Logs errors only, unless the user has set a level. Must be called before the first node starts.
   */
  public static void errorsOnly() {
    if (System.getProperty(LEVEL) == null) {
      System.setProperty(LEVEL, "error");
      System.setProperty(OTHERS, "error");
    }
  }
}
