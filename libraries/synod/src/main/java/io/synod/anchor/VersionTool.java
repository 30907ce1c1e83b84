package io.synod.anchor;

import io.synod.api.model.Release;
import java.io.PrintWriter;
import java.util.spi.ToolProvider;

/**
 * Prints the release. Java resolves each module that provides a tool, and with it those that it
 * requires. So an application also runs if it requires only {@code io.synod.runtime}, as
 * development environments suggest.
 */
public final class VersionTool implements ToolProvider {
  @Override
  public String name() {
    return "synod-version";
  }

  @Override
  public int run(PrintWriter out, PrintWriter err, String... arguments) {
    out.println(Release.current());
    return 0;
  }
}
