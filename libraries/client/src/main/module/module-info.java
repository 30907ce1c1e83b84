/** The client, and the named modules that the automatic ones below it need. */
module io.synod.client {
  requires transitive io.synod.api;
  requires io.synod.core;
  requires java.management;
  requires java.sql;
  requires jdk.unsupported;
  requires org.slf4j;

  exports io.synod.client;
}
