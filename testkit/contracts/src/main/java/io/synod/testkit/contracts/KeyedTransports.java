package io.synod.testkit.contracts;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.synod.api.plugin.Authentication;
import io.synod.api.plugin.ForwardingPlugin;
import io.synod.api.plugin.Plugins;
import io.synod.api.plugin.Settings;
import io.synod.api.transport.ClientTransport;
import io.synod.api.transport.MessageCodec;
import io.synod.api.transport.Transport;
import io.synod.api.transport.TransportException;
import io.synod.security.Identity;
import io.synod.security.Role;
import io.synod.security.SecuredTransports;
import io.synod.security.SecuritySettings;
import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;

/** A plugin that declares TLS, and settings with right and wrong certificates for it. */
final class KeyedTransports extends ForwardingPlugin.TransportPlugin {
  private final Settings given;
  private final Path directory;
  private final ContractAuthority trusted;

  /** Skips the test unless the plugin declares one of these kinds. */
  KeyedTransports(
      Plugins.TransportPlugin plugin, Settings given, Path directory, Authentication... kinds)
      throws GeneralSecurityException {
    super(plugin);
    assumeTrue(List.of(kinds).contains(plugin.authentication()),
        "does not apply: the authentication of the transport is " + plugin.authentication());
    this.given = given;
    this.directory = directory;
    this.trusted = new ContractAuthority("trusted");
  }

  Settings of(Identity owner) throws GeneralSecurityException, IOException {
    return given.with(SecuritySettings.KEYS, trusted.issue(directory, owner, trusted).toString());
  }

  /** With keys that are not required. */
  Settings mixed(String node) throws GeneralSecurityException, IOException {
    return of(Identity.node(node)).with(SecuritySettings.SECURITY, "mixed");
  }

  /** With the managers of the JDK, as an application gives them. */
  Settings withManagers(Identity owner) throws GeneralSecurityException, IOException {
    return trusted.managers(owner).addedTo(withoutKeys());
  }

  Settings withoutKeys() {
    return given.with(SecuritySettings.KEYS, "");
  }

  /** No certificate, and one of another authority, by their descriptions. */
  Map<String, Settings> untrusted(Identity owner) throws GeneralSecurityException, IOException {
    Path foreign = new ContractAuthority("foreign").issue(directory, owner, trusted);
    return new TreeMap<>(Map.of("no certificate", withoutKeys(),
        "a certificate of another authority", given.with(SecuritySettings.KEYS, "" + foreign)));
  }

  /** Also trusted certificates that are not those of this node. */
  Map<String, Settings> notOf(String node) throws GeneralSecurityException, IOException {
    Map<String, Settings> all = untrusted(Identity.node(node));
    all.put("the certificate of another node", of(Identity.node("other")));
    all.put("the certificate of a user", of(new Identity(Role.ADMIN, node)));
    return all;
  }

  TransportNode start(String name) throws GeneralSecurityException, IOException {
    return start(name, of(Identity.node(name)));
  }

  TransportNode start(String name, Settings with) throws TransportException {
    return TransportNode.start(this, "c", name, TransportContract.ANYWHERE, with);
  }

  @Override
  public Transport node(
      Plugins.LocalEndpoint endpoint, Supplier<MessageCodec> codecs, Settings settings,
      Plugins.Log log) {
    return SecuredTransports.node(inner, endpoint, codecs, settings, log);
  }

  @Override
  public ClientTransport client(String cluster, Supplier<MessageCodec> codecs, Settings settings) {
    return SecuredTransports.client(inner, cluster, codecs, settings);
  }
}
