package io.synod.benchmarks.aeron;

import io.aeron.archive.Archive;
import io.aeron.archive.ArchiveThreadingMode;
import io.aeron.archive.client.AeronArchive;
import io.aeron.cluster.ClusteredMediaDriver;
import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.ElectionState;
import io.aeron.cluster.service.ClusteredServiceContainer;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.ThreadingMode;
import io.synod.tools.bench.peers.Setup;
import java.nio.file.Path;
import java.util.List;
import org.agrona.concurrent.NoOpLock;

/**
 * One member: media driver, archive, consensus module and service, configured like the samples of
 * Aeron.
 */
final class AeronNode implements AutoCloseable {
  private static final int PORTS = 5;
  /** Forces the data of each recorded block without the file's metadata, as Synod does. */
  private static final int SYNC = 1;

  private final CountingService service;
  private final ClusteredMediaDriver driver;
  private final ClusteredServiceContainer container;

  AeronNode(int id, List<Integer> ports, Setup setup, Path shared) {
    service = new CountingService(setup.delays(), id);
    Path directory = setup.directory();
    int sync = setup.durable() ? SYNC : 0;
    String aeronDirectory = shared.resolve("driver" + id).toString();
    MediaDriver.Context media = new MediaDriver.Context()
        .aeronDirectoryName(aeronDirectory).threadingMode(ThreadingMode.SHARED)
        .termBufferSparseFile(false).dirDeleteOnStart(true).dirDeleteOnShutdown(true);
    Archive.Context archive = new Archive.Context()
        .aeronDirectoryName(aeronDirectory).archiveDir(directory.resolve("archive" + id).toFile())
        .controlChannel(udp(ports.get(PORTS * id + 4)))
        .localControlChannel("aeron:ipc?term-length=64k")
        .replicationChannel(udp(0)).recordingEventsEnabled(false)
        .threadingMode(ArchiveThreadingMode.SHARED)
        .fileSyncLevel(sync).catalogFileSyncLevel(sync);
    AeronArchive.Context client = new AeronArchive.Context()
        .lock(NoOpLock.INSTANCE).aeronDirectoryName(aeronDirectory)
        .controlRequestChannel(archive.localControlChannel())
        .controlRequestStreamId(archive.localControlStreamId())
        .controlResponseChannel(archive.localControlChannel());
    ConsensusModule.Context consensus = new ConsensusModule.Context()
        .clusterMemberId(id).clusterMembers(members(ports)).fileSyncLevel(sync)
        .aeronDirectoryName(aeronDirectory).clusterDir(directory.resolve("cluster" + id).toFile())
        .ingressChannel("aeron:udp?term-length=16m").replicationChannel(udp(0))
        .archiveContext(client.clone());
    driver = ClusteredMediaDriver.launch(media, archive, consensus);
    container = ClusteredServiceContainer.launch(new ClusteredServiceContainer.Context()
        .aeronDirectoryName(aeronDirectory).archiveContext(client.clone())
        .clusterDir(directory.resolve("cluster" + id).toFile()).clusteredService(service));
  }

  static String udp(int port) {
    return "aeron:udp?endpoint=127.0.0.1:" + port;
  }

  static int ports(int nodes) {
    return PORTS * nodes;
  }

  /** The ports for clients, consensus, log, catch-up and archive. */
  private static String members(List<Integer> ports) {
    StringBuilder members = new StringBuilder();
    for (int i = 0; i < ports.size(); i++) {
      members.append(i % PORTS == 0 ? i / PORTS : "").append(",127.0.0.1:").append(ports.get(i))
          .append(i % PORTS == PORTS - 1 ? "|" : "");
    }
    return members.toString();
  }

  static String ingress(List<Integer> ports) {
    StringBuilder endpoints = new StringBuilder();
    for (int i = 0; i < ports.size(); i += PORTS) {
      endpoints.append(i == 0 ? "" : ",").append(i / PORTS).append("=127.0.0.1:")
          .append(ports.get(i));
    }
    return endpoints.toString();
  }

  boolean knowsItsLeader() {
    return ElectionState.get(driver.consensusModule().context().electionStateCounter())
        == ElectionState.CLOSED;
  }

  long count() {
    return service.count();
  }

  @Override
  public void close() {
    container.close();
    driver.close();
  }
}
