package com.example.grpc;

import io.synod.api.plugin.Plugins;
import io.synod.testkit.contracts.FramedTransportContract;
import org.junit.jupiter.api.Tag;

@Tag("slow")
@Tag("projects")
class GrpcPeersTest extends FramedTransportContract {
  @Override protected Plugins.TransportPlugin plugin() { return new GrpcPlugin(); }
}
