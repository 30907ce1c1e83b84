package com.example.grpc;

import io.synod.api.plugin.Plugins;
import io.synod.testkit.contracts.ClientTransportContract;
import org.junit.jupiter.api.Tag;

@Tag("slow")
class GrpcClientsTest extends ClientTransportContract {
  @Override protected Plugins.TransportPlugin plugin() { return new GrpcPlugin(); }
}
