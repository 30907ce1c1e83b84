package io.synod.storage.disk;

import io.netty.bootstrap.Bootstrap;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.netty.handler.codec.LengthFieldPrepender;
import io.netty.handler.ssl.SslHandler;
import io.netty.util.concurrent.DefaultThreadFactory;
import io.synod.api.model.ClusterId;
import io.synod.api.model.Incarnation;
import io.synod.api.model.NodeId;
import io.synod.api.model.Release;
import io.synod.api.passive.ProcessNote;
import io.synod.api.passive.TimedRequest;
import io.synod.api.plugin.Plugins.PassiveClient;
import io.synod.api.storage.StorageException;
import io.synod.api.transport.PeerAddress;
import io.synod.security.Keys;
import java.io.DataInputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** The files of a disk at a disk server. After a failure it sends no more requests. */
final class RemoteBlocks implements DiskBlocks {
  /** The largest data of one request. The rest of the frame is for its other fields. */
  private static final int REQUEST_BYTES = DiskProtocol.FRAME_BYTES / 2;

  private final String place;
  private final Duration timeout;
  private final EventLoopGroup loop;
  private final ResponseHandler answers = new ResponseHandler();
  private final FrameDecoder cut = new FrameDecoder();
  private Channel channel;
  private Incarnation incarnation;
  private boolean keepsNotes;
  private boolean keepsClusterId;
  private long number;
  private boolean failed;
  /**
   * The time-out counts from this time. Received bytes set it to now; a request sets it to the
   * expected end of its upload.
   */
  private volatile long heardAt = System.nanoTime();

  private RemoteBlocks(String place, Duration timeout) {
    this.place = place;
    this.timeout = timeout;
    this.loop = new MultiThreadIoEventLoopGroup(
        1, new DefaultThreadFactory("synod-disk-client", true), NioIoHandler.newFactory());
  }

  /**
   * Connects to the server and identifies this process. Fails if the server refuses it or does not
   * answer in time.
   */
  static RemoteBlocks open(PeerAddress server, String disk, PassiveClient use, Duration timeout,
      Optional<Keys> keys) throws StorageException {
    RemoteBlocks remote = new RemoteBlocks("disk://" + server + "/" + disk, timeout);
    try {
      remote.connect(server, keys);
      remote.greet(disk, use);
      return remote;
    } catch (StorageException | RuntimeException e) {
      remote.close();
      throw e;
    }
  }

  private void connect(PeerAddress server, Optional<Keys> keys) throws StorageException {
    ChannelFuture connecting = new Bootstrap().group(loop).channel(NioSocketChannel.class)
        .option(ChannelOption.TCP_NODELAY, true)
        .option(ChannelOption.CONNECT_TIMEOUT_MILLIS, (int) timeout.toMillis())
        .handler(new ChannelInitializer<>() {
          @Override
          protected void initChannel(Channel made) {
            made.pipeline().addLast(new ChannelInboundHandlerAdapter() {
              @Override
              public void channelRead(ChannelHandlerContext context, Object bytes) {
                heardAt = System.nanoTime();
                context.fireChannelRead(bytes);
              }
            });
            keys.ifPresent(own -> made.pipeline().addLast(
                new SslHandler(own.client(), own.handshakes())));
            made.pipeline().addLast(cut, new LengthFieldPrepender(4), answers);
          }
        })
        .connect(server.host(), server.port());
    channel = connecting.channel();
    CompletableFuture<Void> connected = new CompletableFuture<>();
    connecting.addListener(done -> {
      if (done.isSuccess()) {
        connected.complete(null);
      } else {
        connected.completeExceptionally(done.cause());
      }
    });
    heardAt = System.nanoTime();
    await(connected);
  }

  private void greet(String disk, PassiveClient use) throws StorageException {
    try {
      DataInputStream in = DiskProtocol.parts(ask(DiskProtocol.hello(disk, use)));
      DiskProtocol.checkMagic(in);
      int version = in.readUnsignedByte();
      String refusal = in.readUTF();
      if (!refusal.isEmpty()) {
        throw new StorageException(place + ": " + refusal);
      }
      if (version != DiskProtocol.VERSION) {
        throw new StorageException(place + " speaks version " + version + ", not "
            + DiskProtocol.VERSION + " (this is " + Release.current() + ")");
      }
      incarnation = new Incarnation(in.readLong());
      keepsNotes = in.available() > 0 && in.readBoolean();
      keepsClusterId = in.available() > 0 && in.readBoolean();
      cut.greeted();
    } catch (StorageException e) {
      failed = true;
      throw e;
    } catch (IOException e) {
      throw malformedReply(e);
    }
  }

  private byte[] ask(byte[] frame) throws StorageException {
    CompletableFuture<byte[]> answer = answers.expect();
    heardAt = System.nanoTime() + TimedRequest.sendingTime(frame.length).toNanos();
    channel.writeAndFlush(Unpooled.wrappedBuffer(frame)).addListener(written -> {
      if (!written.isSuccess()) {
        answer.completeExceptionally(written.cause());
      }
    });
    return await(answer);
  }

  private <T> T await(CompletableFuture<T> future) throws StorageException {
    try {
      return untilSilent(future);
    } catch (TimeoutException e) {
      failed = true;
      throw new StorageException("the disk server of " + place + " did not answer within "
          + timeout.toMillis() + "ms (" + DiskPlugin.TIMEOUT.key() + ")", e);
    } catch (InterruptedException e) {
      failed = true;
      Thread.currentThread().interrupt();
      throw new StorageException("interrupted while waiting for " + place, e);
    } catch (ExecutionException e) {
      failed = true;
      throw new StorageException("the disk server of " + place + " cannot be reached: "
          + e.getCause().getMessage(), e.getCause());
    }
  }

  /** The time-out limits the silence of the server, so that a slow link does not fail. */
  private <T> T untilSilent(CompletableFuture<T> future)
      throws TimeoutException, InterruptedException, ExecutionException {
    while (true) {
      long before = heardAt;
      try {
        return future.get(before + timeout.toNanos() - System.nanoTime(), TimeUnit.NANOSECONDS);
      } catch (TimeoutException e) {
        if (heardAt == before) {
          throw e;
        }
      }
    }
  }

  private StorageException malformedReply(Exception cause) {
    failed = true;
    return new StorageException(
        "the disk server of " + place + " sent an invalid answer: " + cause.getMessage(), cause);
  }

  private DataInputStream request(int what, DiskProtocol.Parts parts) throws StorageException {
    if (failed) {
      throw new StorageException("the connection to " + place + " has failed before");
    }
    long asked = ++number;
    DataInputStream in = DiskProtocol.parts(ask(DiskProtocol.frame(out -> {
      out.writeLong(asked);
      out.writeByte(what);
      parts.writeTo(out);
    })));
    try {
      if (in.readLong() != asked) {
        throw new IOException("the answer does not belong to the request");
      }
      if (!in.readBoolean()) {
        throw new StorageException(place + ": " + in.readUTF());
      }
      return in;
    } catch (StorageException e) {
      throw e;
    } catch (IOException e) {
      throw malformedReply(e);
    }
  }

  @Override
  public String place() {
    return place;
  }

  @Override
  public Incarnation incarnation() {
    return incarnation;
  }

  @Override
  public Map<NodeId, ByteBuffer> exchange(List<BlockWrite> blocks) throws StorageException {
    List<BlockWrite> batch = new ArrayList<>();
    long size = 0;
    for (BlockWrite piece : pieces(blocks)) {
      if (size + piece.bytes().remaining() > REQUEST_BYTES) {
        List<BlockWrite> full = List.copyOf(batch);
        request(DiskProtocol.EXCHANGE, out -> DiskProtocol.write(out, full));
        batch.clear();
        size = 0;
      }
      batch.add(piece);
      size += piece.bytes().remaining();
    }
    try {
      return DiskProtocol.heads(
          request(DiskProtocol.EXCHANGE, out -> DiskProtocol.write(out, batch)));
    } catch (StorageException e) {
      throw e;
    } catch (IOException | IllegalArgumentException e) {
      throw malformedReply(e);
    }
  }

  /**
   * Splits blocks so that none is longer than a chunk. If a block is split, only its last piece is
   * forced, which forces all of them.
   */
  private static List<BlockWrite> pieces(List<BlockWrite> blocks) {
    List<BlockWrite> pieces = new ArrayList<>();
    for (BlockWrite block : blocks) {
      ByteBuffer bytes = block.bytes().duplicate();
      long at = block.at();
      while (bytes.remaining() > CHUNK) {
        ByteBuffer piece = bytes.slice(bytes.position(), CHUNK);
        pieces.add(new BlockWrite(block.generation(), at, piece, false));
        bytes.position(bytes.position() + CHUNK);
        at += CHUNK;
      }
      pieces.add(new BlockWrite(block.generation(), at, bytes, block.force()));
    }
    return pieces;
  }

  @Override
  public Optional<ByteBuffer> log(NodeId area, long generation, long from)
      throws StorageException {
    return found(request(DiskProtocol.LOG, out -> {
      out.writeUTF(area.name());
      out.writeLong(generation);
      out.writeLong(from);
    }));
  }

  private Optional<ByteBuffer> found(DataInputStream in) throws StorageException {
    try {
      boolean found = in.readBoolean();
      ByteBuffer bytes = DiskProtocol.bytes(in);
      return found ? Optional.of(bytes) : Optional.empty();
    } catch (IOException e) {
      throw malformedReply(e);
    }
  }

  @Override
  public void keepOnly(long generation) throws StorageException {
    request(DiskProtocol.KEEP_ONLY, out -> out.writeLong(generation));
  }

  @Override
  public Optional<ClusterId> claim(ClusterId cluster) throws StorageException {
    if (!keepsClusterId) {
      return Optional.empty();
    }
    DataInputStream in = request(DiskProtocol.CLAIM, out -> out.writeLong(cluster.number()));
    try {
      return Optional.of(new ClusterId(in.readLong()));
    } catch (IOException e) {
      throw malformedReply(e);
    }
  }

  @Override
  public Optional<ProcessNote> note() {
    return keepsNotes ? Optional.of(new RemoteNote()) : Optional.empty();
  }

  private final class RemoteNote implements ProcessNote {
    @Override
    public Optional<byte[]> read() throws StorageException {
      return found(request(DiskProtocol.READ_NOTE, out -> { })).map(ByteBuffer::array);
    }

    @Override
    public void write(byte[] note) throws StorageException {
      request(DiskProtocol.WRITE_NOTE, out -> DiskProtocol.write(out, ByteBuffer.wrap(note)));
    }
  }

  @Override
  public void close() {
    try {
      if (!failed && channel.isActive()) {
        // The request ensures that the area is free when this method returns.
        request(DiskProtocol.CLOSE, out -> { });
      }
    } catch (StorageException e) {
      failed = true; // The server releases the area when it notices the end of the connection.
    } finally {
      if (channel != null) {
        channel.close();
      }
      loop.shutdownGracefully(0, 1, TimeUnit.SECONDS);
    }
  }
}
