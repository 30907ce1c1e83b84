package io.synod.runtime.wiring;

import io.synod.api.effect.EventLog;
import io.synod.api.model.NodeId;
import io.synod.api.plugin.Plugins;
import io.synod.security.PlainText;
import io.synod.security.SafeLog;
import java.util.function.Consumer;

/**
 * The log of a node's algorithms and of its transport, with the name of the node.
 *
 * @param warned is told each warning
 */
public record NodeLog(SafeLog log, NodeId node, Consumer<String> warned)
    implements EventLog, Plugins.Log {
  private static final SafeLog NODE = SafeLog.of("io.synod.node");

  /** A log whose warnings nobody else is told. */
  public NodeLog(SafeLog log, NodeId node) {
    this(log, node, line -> {});
  }

  /** The usual log of a node. */
  public static NodeLog of(NodeId node, Consumer<String> warned) {
    return new NodeLog(NODE, node, warned);
  }

  @Override
  public void info(String line) {
    log.info("[{}] {}", node, line);
  }

  @Override
  public void warn(String line) {
    log.warn("[{}] {}", node, line);
    warned.accept(PlainText.line(line));
  }

  @Override
  public void warn(String line, Throwable cause) {
    log.warn("[{}] {}", node, line, cause);
    warned.accept(PlainText.line(line));
  }

  @Override
  public void error(String line) {
    log.error("[{}] {}", node, line);
    warned.accept(PlainText.line(line));
  }
}
