package io.synod.runtime.host.backup;

import io.synod.api.log.PieceStream;
import io.synod.api.message.HostMessage.Answer;
import io.synod.api.model.NodeId;
import io.synod.peers.timing.Durations;
import io.synod.security.SafeLog;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * Lets a host read a stream that another one produces, over their usual connection. The reader asks
 * for one numbered piece at a time, so a lost or repeated message does no harm, and commands never
 * wait behind more than one piece. Thread-safe.
 *
 * <p>A call has the number of the stream (8), that of the piece (8), and the request.
 */
public final class Relay implements AutoCloseable {
  private static final SafeLog LOG = SafeLog.of("io.synod.host");
  private static final int HEAD = 2 * Long.BYTES;
  private static final long CLOSE = -1;
  /** The first byte of an answer. A piece without further bytes ends the stream. */
  private static final byte PIECE = 0;
  private static final byte NOT_YET = 1;
  /** Well within the time for a call, so that the reader can tell slow work from a lost host. */
  private static final long ANSWER_NANOS = Durations.ELECTION / 3;
  /** A reader pauses while it writes to a slow disk, or waits for the master. */
  static final long ABANDONED_NANOS = 30 * Durations.PATIENCE;

  /** For work that no other host can take over. It outlasts a long pause of a process. */
  static final long SILENCE_NANOS = Durations.SELDOM;

  private final LongSupplier nanos;

  /** A lost host costs the long wait once, and not for each of its groups. */
  private final Set<NodeId> givenUp = ConcurrentHashMap.newKeySet();
  private final Network network;
  private final Service service;
  private final Executor threads;
  private final int pieceBytes;
  private final Map<Long, Export> exports = new ConcurrentHashMap<>();

  /** Gives a call to {@link #answer} of that host. Blocks, for a limited time. */
  public interface Network {
    Answer call(NodeId host, byte[] bytes) throws IOException;
  }

  /** Opens the stream that a host asks for. May block. */
  public interface Service {
    InputStream open(NodeId from, byte[] request) throws IOException;
  }

  /** {@code threads} must start each task at once. */
  public Relay(Network network, Service service, Executor threads, int pieceBytes) {
    this(network, service, threads, pieceBytes, System::nanoTime);
  }

  Relay(Network network, Service service, Executor threads, int pieceBytes, LongSupplier nanos) {
    this.nanos = nanos;
    this.network = network;
    this.service = service;
    this.threads = threads;
    this.pieceBytes = pieceBytes;
  }

  /** Blocks until the first piece has arrived. The caller closes the stream. */
  public InputStream open(NodeId host, byte[] request) throws IOException {
    return begun(new Import(host, request, SILENCE_NANOS));
  }

  /** The same if the caller can do without that host: it waits less for the first piece. */
  public InputStream attempt(NodeId host, byte[] request) throws IOException {
    return begun(new Import(host, request, Durations.ELECTION));
  }

  private static InputStream begun(Import stream) throws IOException {
    stream.fill();
    return stream;
  }

  /** Answers a call. Does not block; the stage fails with the reason for a refusal. */
  public CompletionStage<byte[]> answer(NodeId from, byte[] call) {
    if (call.length < HEAD) {
      return CompletableFuture.failedStage(new IOException("the request is malformed"));
    }
    long id = ByteBuffer.wrap(call).getLong();
    long piece = ByteBuffer.wrap(call).getLong(Long.BYTES);
    Export export = piece != 0 ? exports.get(id) : exports.computeIfAbsent(
        id, first -> new Export(id, from, Arrays.copyOfRange(call, HEAD, call.length)));
    if (export == null) {
      return CompletableFuture.failedStage(
          new IOException("it has restarted, or has given the transfer up"));
    } else if (piece == CLOSE) {
      export.close();
      return CompletableFuture.completedStage(new byte[] {PIECE});
    }
    return export.piece(piece).copy()
        .completeOnTimeout(new byte[] {NOT_YET}, ANSWER_NANOS, TimeUnit.NANOSECONDS);
  }

  @Override
  public void close() {
    exports.values().forEach(Export::close);
  }

  /** A stream of this host that another one reads. */
  private final class Export {
    private final long id;
    private final CompletableFuture<InputStream> stream;
    private CompletableFuture<byte[]> current = CompletableFuture.completedFuture(null);
    private long number = -1;
    /** Ends the stream by timing out, unless the reader comes back first. */
    private CompletableFuture<Void> visit = new CompletableFuture<>();

    Export(long id, NodeId from, byte[] request) {
      this.id = id;
      this.stream = Blocking.on(threads, () -> service.open(from, request));
    }

    synchronized CompletableFuture<byte[]> piece(long wanted) {
      visit.complete(null);
      visit = new CompletableFuture<>();
      visit.orTimeout(ABANDONED_NANOS, TimeUnit.NANOSECONDS).exceptionally(late -> {
        close();
        return null;
      });
      if (wanted == number + 1) {
        number = wanted;
        current = current.thenCompose(before -> stream)
            .thenCompose(open -> Blocking.on(threads, () -> read(open)));
      }
      return wanted == number ? current
          : CompletableFuture.failedFuture(new IOException("piece " + wanted + " is out of turn"));
    }

    private byte[] read(InputStream open) throws IOException {
      byte[] bytes = open.readNBytes(pieceBytes);
      return ByteBuffer.allocate(1 + bytes.length).put(PIECE).put(bytes).array();
    }

    synchronized void close() {
      visit.complete(null);
      if (exports.remove(id, this)) {
        current.exceptionally(failure -> null).thenCompose(last -> stream).thenAcceptAsync(open -> {
          try {
            open.close();
          } catch (IOException e) {
            LOG.warn("a stream that another host has read cannot be closed", e);
          }
        }, threads);
      }
    }
  }

  /** A stream of another host. One thread at a time. */
  private final class Import extends PieceStream {
    private final long id = ThreadLocalRandom.current().nextLong();
    private final NodeId host;
    private final byte[] request;
    private final long firstNanos;
    private long next;

    Import(NodeId host, byte[] request, long firstNanos) {
      this.firstNanos = firstNanos;
      this.host = host;
      this.request = request;
    }

    private long patience() {
      return givenUp.contains(host) ? Durations.ELECTION : next == 0 ? firstNanos : SILENCE_NANOS;
    }

    private Answer call(long piece) throws IOException {
      return network.call(host, ByteBuffer.allocate(HEAD + request.length)
          .putLong(id).putLong(piece).put(request).array());
    }

    @Override
    protected ByteBuffer nextPiece() throws IOException {
      long silence = 0;
      while (true) {
        long asked = nanos.getAsLong();
        Answer answer = call(next);
        // A call takes longer only if this host itself has stood still.
        silence += Math.min(nanos.getAsLong() - asked, Durations.ELECTION);
        byte[] bytes = answer.bytes();
        if (answer.status() == Answer.Status.REFUSED) {
          throw new IOException(new String(bytes, StandardCharsets.UTF_8) + " (at " + host + ")");
        } else if (answer.status() == Answer.Status.DONE && bytes.length > 0) {
          silence = 0;
          givenUp.remove(host);
          if (bytes[0] == PIECE) {
            next++;
            return ByteBuffer.wrap(bytes).position(1);
          }
        } else if (silence > patience()) {
          if (silence > SILENCE_NANOS) {
            givenUp.add(host);
          }
          throw new IOException("the host " + host + " does not answer");
        }
      }
    }

    @Override
    public void close() throws IOException {
      call(CLOSE);
    }
  }
}
