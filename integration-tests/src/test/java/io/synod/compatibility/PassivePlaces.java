package io.synod.compatibility;

import io.synod.api.plugin.Plugins;
import io.synod.api.transport.PeerAddress;
import io.synod.storage.disk.DiskServer;
import java.io.IOException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/**
 * Stored members name paths and ports of the machine that wrote them. This class opens such passive
 * acceptors below a directory instead: /a/b is DIRECTORY/a/b, and every disk server is one on a
 * free port that serves DIRECTORY/disks.
 */
final class PassivePlaces implements AutoCloseable {
  private static final String H2 = "jdbc:h2:";

  private final Path directory;
  private DiskServer server;

  PassivePlaces(Path directory) {
    this.directory = directory;
  }

  /** The same plugin, which uses this directory. */
  Plugins.Passive redirect(Plugins.Passive plugin) {
    InvocationHandler handler = (proxy, method, arguments) -> {
      if (method.getName().equals("open")) {
        arguments[0] = moved((URI) arguments[0]);
      }
      try {
        return method.invoke(plugin, arguments);
      } catch (InvocationTargetException e) {
        throw e.getCause();
      }
    };
    return (Plugins.Passive) Proxy.newProxyInstance(
        getClass().getClassLoader(), new Class<?>[] {Plugins.Passive.class}, handler);
  }

  private URI moved(URI address) throws IOException, URISyntaxException {
    if (address.toString().startsWith(H2)) {
      return new URI(H2 + directory + address.toString().substring(H2.length()));
    } else if (address.getAuthority() == null) {
      Path path = Files.createDirectories(Path.of(directory + address.getPath()));
      return new URI(address.getScheme(), "", path.toString(), address.getQuery(), null);
    } else if (address.getScheme().equals("disk")) {
      return new URI("disk://127.0.0.1:" + server().port() + address.getPath());
    }
    return address;
  }

  private synchronized DiskServer server() throws IOException {
    if (server == null) {
      server = DiskServer.start(Files.createDirectories(directory.resolve("disks")),
          new PeerAddress("127.0.0.1", 0), Optional.empty());
    }
    return server;
  }

  @Override
  public synchronized void close() {
    if (server != null) {
      server.close();
    }
  }
}
