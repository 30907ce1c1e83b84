package io.synod.storage.disk;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.handler.ssl.SslHandler;
import io.netty.handler.timeout.ReadTimeoutHandler;
import io.synod.api.model.ClusterId;
import io.synod.api.model.Incarnation;
import io.synod.api.model.NodeId;
import io.synod.api.model.Release;
import io.synod.api.plugin.Plugins.PassiveClient;
import io.synod.api.storage.StorageException;
import io.synod.files.Disk;
import io.synod.files.OwnerOnlyFiles;
import io.synod.security.Identity;
import io.synod.security.SafeLog;
import java.io.DataInputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutorService;

/**
 * The connection of one process at a disk server. A thread of this connection does all its work,
 * because a disk that hangs may block the thread. The area is released when the connection is
 * closed and no operation of it is running any more.
 */
final class ServerConnection extends SimpleChannelInboundHandler<ByteBuf> {
  private static final SafeLog LOG = SafeLog.of(ServerConnection.class);

  private final Disk disk;
  private final Path data;
  private final FrameDecoder cut;
  private final ExecutorService worker;
  /** Used only by that thread. */
  private DiskBlocks blocks;

  ServerConnection(Disk disk, Path data, FrameDecoder cut, ExecutorService worker) {
    this.disk = disk;
    this.data = data;
    this.cut = cut;
    this.worker = worker;
  }

  @Override
  protected void channelRead0(ChannelHandlerContext ctx, ByteBuf frame) {
    byte[] bytes = ByteBufUtil.getBytes(frame);
    worker.execute(() -> serve(ctx, bytes));
  }

  /** The next frame is read only when this one has been processed. */
  private void serve(ChannelHandlerContext ctx, byte[] frame) {
    try {
      if (blocks == null) {
        greet(ctx, DiskProtocol.hello(frame));
      } else {
        DataInputStream in = DiskProtocol.parts(frame);
        answer(ctx, in.readLong(), in);
      }
      ctx.read();
    } catch (IOException | RuntimeException e) {
      exceptionCaught(ctx, e);
    }
  }

  private void greet(ChannelHandlerContext ctx, DiskProtocol.Hello hello) {
    try {
      blocks = open(hello, ctx.pipeline().get(SslHandler.class));
    } catch (StorageException e) {
      LOG.warn("refused the connection from {}: {}", ctx.channel().remoteAddress(), e.getMessage());
      send(ctx, DiskProtocol.welcome(new Incarnation(0), e.getMessage()))
          .addListener(ChannelFutureListener.CLOSE);
      return;
    }
    ctx.pipeline().remove(ReadTimeoutHandler.class); // This call is executed on the event loop.
    cut.greeted();
    send(ctx, DiskProtocol.welcome(blocks.incarnation(), ""));
  }

  private DiskBlocks open(DiskProtocol.Hello hello, SslHandler tls) throws StorageException {
    if (hello.version() != DiskProtocol.VERSION) {
      throw new StorageException("the disk server speaks version " + DiskProtocol.VERSION
          + ", the caller version " + hello.version() + " (the server is " + Release.current()
          + ")");
    }
    if (!DiskAddress.isName(hello.disk())) {
      throw new StorageException("'" + hello.disk() + "' cannot be the name of a disk");
    }
    PassiveClient use = hello.use();
    Identity process = Identity.node(use.process().name());
    if (tls != null && !Identity.ofPeer(tls.engine().getSession()).contains(process)) {
      throw new StorageException("the certificate of the caller is not that of " + use.process()
          + ": it has no name " + process.uri());
    }
    Path directory = data.resolve(hello.disk());
    try {
      boolean fresh = !Files.isDirectory(directory);
      Files.createDirectories(directory); // Another process may create it at the same moment.
      if (fresh) {
        OwnerOnlyFiles.restrict(directory);
      }
      disk.forceDirectory(data);
    } catch (IOException e) {
      throw DiskErrorMessages.unwritable(directory, e);
    }
    return DirectoryBlocks.open(disk, directory, use);
  }

  private void answer(ChannelHandlerContext ctx, long number, DataInputStream in)
      throws IOException {
    DiskProtocol.Parts parts;
    try {
      parts = done(in);
    } catch (StorageException e) {
      LOG.warn("a request from {} failed: {}", ctx.channel().remoteAddress(), e.getMessage());
      send(ctx, DiskProtocol.frame(out -> {
        out.writeLong(number);
        out.writeBoolean(false);
        out.writeUTF(e.getMessage());
      }));
      return;
    }
    send(ctx, DiskProtocol.frame(out -> {
      out.writeLong(number);
      out.writeBoolean(true);
      parts.writeTo(out);
    }));
  }

  private DiskProtocol.Parts done(DataInputStream in) throws IOException {
    int asked = in.readUnsignedByte();
    switch (asked) {
      case DiskProtocol.EXCHANGE -> {
        List<BlockWrite> written = DiskProtocol.blocks(in);
        Map<NodeId, ByteBuffer> heads = blocks.exchange(written);
        return out -> DiskProtocol.write(out, heads);
      }
      case DiskProtocol.LOG -> {
        return found(blocks.log(NodeId.of(in.readUTF()), DiskProtocol.readNonNegative(in),
            DiskProtocol.readNonNegative(in)));
      }
      case DiskProtocol.READ_NOTE -> {
        return found(blocks.note().orElseThrow().read().map(ByteBuffer::wrap));
      }
      case DiskProtocol.WRITE_NOTE -> blocks.note().orElseThrow().write(DiskProtocol.note(in));
      case DiskProtocol.CLAIM -> {
        ClusterId owner = blocks.claim(new ClusterId(in.readLong())).orElseThrow();
        return out -> out.writeLong(owner.number());
      }
      case DiskProtocol.KEEP_ONLY -> blocks.keepOnly(DiskProtocol.readNonNegative(in));
      case DiskProtocol.CLOSE -> blocks.close();
      default -> throw new IOException("unknown kind of request: " + asked);
    }
    return out -> { };
  }

  private static DiskProtocol.Parts found(Optional<ByteBuffer> bytes) {
    return out -> {
      out.writeBoolean(bytes.isPresent());
      DiskProtocol.write(out, bytes.orElse(ByteBuffer.allocate(0)));
    };
  }

  private static ChannelFuture send(ChannelHandlerContext ctx, byte[] frame) {
    return ctx.writeAndFlush(Unpooled.wrappedBuffer(frame));
  }

  @Override
  public void channelInactive(ChannelHandlerContext ctx) {
    worker.execute(() -> {
      if (blocks != null) {
        blocks.close();
      }
    });
    worker.shutdown();
  }

  @Override
  public void exceptionCaught(ChannelHandlerContext ctx, Throwable cause) {
    LOG.warn("closing the connection from {}: {}", ctx.channel().remoteAddress(),
        cause.getMessage() == null ? cause.toString() : cause.getMessage());
    ctx.close();
  }
}
