/**
 * What a node needs on the module path. Synod's other jars are automatic modules, which cannot
 * require anything, and Java resolves no named module that nobody requires.
 */
module io.synod {
  requires transitive io.synod.api;
  requires transitive io.synod.runtime;
  requires com.google.common;
  requires jakarta.inject;
  requires java.management;
  requires java.net.http;
  requires java.sql;
  requires jdk.unsupported;
  requires org.slf4j;
  requires org.yaml.snakeyaml;

  provides java.util.spi.ToolProvider with io.synod.anchor.VersionTool;
}
