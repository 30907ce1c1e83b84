package com.example.grpc;

import io.grpc.Attributes;
import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.Grpc;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.MethodDescriptor.MethodType;
import io.grpc.Server;
import io.grpc.ServerCall;
import io.grpc.ServerServiceDefinition;
import io.grpc.ServerTransportFilter;
import io.grpc.Status;
import io.grpc.netty.shaded.io.grpc.netty.NettyChannelBuilder;
import io.grpc.netty.shaded.io.grpc.netty.NettyServerBuilder;
import io.grpc.netty.shaded.io.netty.handler.ssl.ApplicationProtocolConfig;
import io.grpc.netty.shaded.io.netty.handler.ssl.ApplicationProtocolConfig.Protocol;
import io.grpc.netty.shaded.io.netty.handler.ssl.ApplicationProtocolConfig.SelectedListenerFailureBehavior;
import io.grpc.netty.shaded.io.netty.handler.ssl.ApplicationProtocolConfig.SelectorFailureBehavior;
import io.grpc.netty.shaded.io.netty.handler.ssl.ClientAuth;
import io.grpc.netty.shaded.io.netty.handler.ssl.IdentityCipherSuiteFilter;
import io.grpc.netty.shaded.io.netty.handler.ssl.JdkSslContext;
import io.grpc.netty.shaded.io.netty.handler.ssl.SslContext;
import io.synod.api.plugin.TransportKeys;
import io.synod.transport.framed.FrameConnection;
import io.synod.transport.framed.FrameConnection.Receiver;
import io.synod.transport.framed.FramedTransportPlugin;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import javax.net.ssl.SSLSession;

/** The transport {@code grpc}: each connection is one call with a stream in both directions. */
public final class GrpcPlugin extends FramedTransportPlugin {
  private static final String SERVICE = "synod.Transport";
  private static final MethodDescriptor<byte[], byte[]> FRAMES =
      MethodDescriptor.newBuilder(new Bytes(), new Bytes())
          .setType(MethodType.BIDI_STREAMING).setFullMethodName(SERVICE + "/Frames").build();

  @Override public String name() { return "grpc"; }
  @Override public String description() { return "streams of gRPC, for peers and clients"; }

  @Override protected Port listen(Endpoint at, Acceptor acceptor) throws IOException {
    NettyServerBuilder builder = NettyServerBuilder
        .forAddress(new InetSocketAddress(at.address().host(), at.address().port()))
        .addService(ServerServiceDefinition.builder(SERVICE)
            .addMethod(FRAMES, (call, headers) -> accept(call, acceptor)).build())
        .handshakeTimeout(at.timeout().toMillis(), TimeUnit.MILLISECONDS)
        .maxConnectionIdle(at.timeout().toMillis(), TimeUnit.MILLISECONDS)
        .directExecutor();
    at.keys().ifPresent(keys -> builder.sslContext(tls(keys, false))
        .addTransportFilter(new ServerTransportFilter() {
          @Override public void transportTerminated(Attributes ofHandshake) {
            if (ofHandshake == null) {
              acceptor.refused("its TLS handshake has failed");
            }
          }
        }));
    Server server = builder.build().start();
    return new Port(server.getPort(), () -> server.shutdownNow().awaitTermination());
  }

  private static ServerCall.Listener<byte[]> accept(
      ServerCall<byte[], byte[]> call, Acceptor acceptor) {
    call.sendHeaders(new Metadata());
    call.request(Integer.MAX_VALUE);
    Receiver receiver = acceptor.accept(new Stream(
        call.getAttributes(), call::sendMessage, () -> call.close(Status.OK, new Metadata())));
    return new ServerCall.Listener<>() {
      @Override public void onMessage(byte[] frame) { receiver.onFrame(frame); }
      @Override public void onHalfClose() { receiver.onClosed(); }
      @Override public void onCancel() { receiver.onClosed(); }
    };
  }

  @Override protected FrameConnection connect(Endpoint to, Receiver receiver)
      throws IOException, InterruptedException {
    NettyChannelBuilder builder = NettyChannelBuilder
        .forAddress(new InetSocketAddress(to.address().host(), to.address().port()));
    to.keys().ifPresentOrElse(keys -> builder.sslContext(tls(keys, true)), builder::usePlaintext);
    ManagedChannel channel = builder.directExecutor().disableRetry().build();
    ClientCall<byte[], byte[]> call = channel.newCall(FRAMES, CallOptions.DEFAULT);
    CompletableFuture<Void> accepted = new CompletableFuture<>();
    call.start(new ClientCall.Listener<>() {
      @Override public void onHeaders(Metadata headers) { accepted.complete(null); }
      @Override public void onMessage(byte[] frame) { receiver.onFrame(frame); }
      @Override public void onClose(Status status, Metadata trailers) {
        accepted.completeExceptionally(status.asException());
        receiver.onFailed(status.asException());
      }
    }, new Metadata());
    call.request(Integer.MAX_VALUE);
    try {
      accepted.get();
    } catch (ExecutionException | InterruptedException e) {
      channel.shutdownNow();
      throw new IOException(e.getMessage(), e);
    }
    return new Stream(call.getAttributes(), call::sendMessage, () -> {
      try {
        call.halfClose();
        channel.shutdown().awaitTermination(1, TimeUnit.SECONDS);
      } finally {
        channel.shutdownNow();
      }
    });
  }

  private static SslContext tls(TransportKeys keys, boolean client) {
    return new JdkSslContext(keys.context(), client, List.of(keys.parameters().getCipherSuites()),
        IdentityCipherSuiteFilter.INSTANCE,
        new ApplicationProtocolConfig(Protocol.ALPN, SelectorFailureBehavior.NO_ADVERTISE,
            SelectedListenerFailureBehavior.ACCEPT, "h2"),
        ClientAuth.REQUIRE, keys.parameters().getProtocols(), false);
  }

  /** Either end of a call. */
  private record Stream(Attributes call, Consumer<byte[]> sender, AutoCloseable closer)
      implements FrameConnection {
    @Override public void send(byte[] frame) { sender.accept(frame); }
    @Override public void close() throws Exception { closer.close(); }
    @Override public Optional<SSLSession> tlsSession() {
      return Optional.ofNullable(call.get(Grpc.TRANSPORT_ATTR_SSL_SESSION));
    }
    @Override public Optional<SocketAddress> remoteAddress() {
      return Optional.ofNullable(call.get(Grpc.TRANSPORT_ATTR_REMOTE_ADDR));
    }
  }

  /** A frame is the whole message, so no protobuf is needed. */
  private static final class Bytes implements MethodDescriptor.Marshaller<byte[]> {
    @Override public InputStream stream(byte[] frame) { return new ByteArrayInputStream(frame); }
    @Override public byte[] parse(InputStream message) {
      try {
        return message.readAllBytes();
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
  }
}
