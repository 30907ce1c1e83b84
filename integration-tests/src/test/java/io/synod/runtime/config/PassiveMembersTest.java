package io.synod.runtime.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.synod.api.model.Incarnation;
import io.synod.api.model.Member;
import io.synod.api.model.NodeId;
import io.synod.api.model.Role;
import io.synod.api.plugin.Plugins;
import java.net.URI;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("slow")
class PassiveMembersTest {
  private PassiveMembers members;

  @BeforeEach
  void configure() throws InvalidConfigurationException {
    members = new PassiveMembers(NodeConfig.resolve(
        Catalog.discover(getClass().getClassLoader(), List.of()), ConfigurationInputs.of(Map.of(
        "synod.node", "n1", "synod.data", "/tmp/n1",
        "synod.members", "n1@h1:7371,d1@disk:///mnt/first,d2@disk://shelf:7401/a",
        "synod.passive.allowed", "/srv/disks, db1.example, db2.example:5433"))));
  }

  private static Member at(String address) {
    return new Member(
        NodeId.of("d9"), Incarnation.FIRST_STORE, URI.create(address), Role.PASSIVE);
  }

  @ParameterizedTest
  @ValueSource(strings = {"disk:///mnt/first", "disk://shelf:7401/b", "disk:///srv/disks/d9",
      "leased:///srv/disks/d9", "jdbc:h2:/srv/disks/d9", "jdbc:postgresql://db1.example:99/d",
      "jdbc:postgresql://DB2.example:5433/d"})
  void addressesInTheConfigurationFileAreAllowed(String address) {
    assertThat(members.refused(at(address))).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"disk:///etc", "disk:///srv/disks/../x", "disk:///srv/disks2",
      "leased:///mnt", "jdbc:h2:/srv/disks/../../x", "jdbc:h2:tcp://db3.example/srv/disks",
      "jdbc:postgresql://db2.example/d", "jdbc:postgresql://db1.example.org/d",
      "disk://shelf:7402/a"})
  void otherAddressesAreRefusedWithTheKey(String address) {
    assertThat(members.refused(at(address)).orElseThrow()).contains("synod.passive.allowed");
  }

  @Test
  void aWitnessInABucketStaysAtAFewMibButTakesTheLargestCommand() throws Exception {
    assertThat(usedOfBucket("1M", Role.AUXILIARY)).isBetween(3L << 20, 4L << 20);
    assertThat(usedOfBucket("8M", Role.AUXILIARY)).isBetween((8L << 20) + 1024, 9L << 20);
    assertThat(usedOfBucket("1M", Role.PASSIVE)).isGreaterThan(32L << 20);
  }

  private static long usedOfBucket(String maxCommand, Role role) throws Exception {
    NodeConfig config = NodeConfig.resolve(
        Catalog.discover(PassiveMembersTest.class.getClassLoader(), List.of()),
        ConfigurationInputs.of(Map.of("synod.node", "n1", "synod.data", "/tmp/n1",
            "synod.members", "n1@h1:7371", "synod.broadcast.window", "4",
            "synod.replication.max-command", maxCommand)));
    return ((Plugins.Passive) config.passives().get("s3")).voteBytes()
        - new PassiveMembers(config).unusedBytes(new Member(
            NodeId.of("w"), Incarnation.FIRST_STORE, URI.create("s3://bucket/w"), role));
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', value = {
      "etcd://w | synod.etcd.endpoints | e1:2379",
      "etcd://w | synod.etcd.endpoints | https://e1:2379,https://e2:2379;https://e3:2379",
      "etcd://w | synod.etcd.endpoints | https://root:secret@e1:2379",
      "etcd://w | synod.etcd.endpoints | https://e1:237900",
      "etcd://w | synod.etcd.endpoints | ,",
      "s3://bucket/w | synod.s3.endpoint | store.example",
      "kubernetes://default/w | synod.kubernetes.server | ftp://api.example"})
  void aWrongUrlOfAServiceIsRefusedWithItsKey(String address, String key, String url) {
    assertThatThrownBy(() -> NodeConfig.resolve(
        Catalog.discover(getClass().getClassLoader(), List.of()), ConfigurationInputs.of(Map.of(
            "synod.node", "n1", "synod.data", "/tmp/n1", "synod.variant", "cheap-paxos",
            "synod.replication.max-command", "512K", key, url,
            "synod.members", "n1@h1:7371,n2@h2:7371,w@" + address + "=auxiliary"))))
        .isInstanceOf(InvalidConfigurationException.class).hasMessageContaining(key)
        .hasMessageNotContaining("secret");
  }

  @Test
  void aMalformedAddressIsRefusedWhereverItIs() {
    assertThat(members.refused(at("jdbc:h2:/srv/disks/d9;INIT=x")).orElseThrow())
        .contains("INIT");
  }
}
