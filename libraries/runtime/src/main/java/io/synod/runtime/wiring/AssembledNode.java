package io.synod.runtime.wiring;

import io.synod.api.plugin.ProtocolStack;
import io.synod.api.storage.Storage;
import io.synod.api.transport.Transport;
import io.synod.codec.ClusterLabel;

/**
 * The parts of a node before it starts: an open store, a transport that is not started, and the
 * layers.
 */
public record AssembledNode(
    Storage storage, Transport transport, ClusterLabel label, ProtocolStack layers) {}
