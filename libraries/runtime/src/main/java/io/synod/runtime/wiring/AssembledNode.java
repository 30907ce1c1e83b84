package io.synod.runtime.wiring;

import io.synod.api.plugin.ProtocolStack;
import io.synod.api.storage.Storage;
import io.synod.api.transport.Transport;

/**
 * The parts of a node before it starts: an open store, a transport that is not started, and the
 * layers.
 */
public record AssembledNode(Storage storage, Transport transport, ProtocolStack layers) {}
