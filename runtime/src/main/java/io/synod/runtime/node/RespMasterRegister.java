package io.synod.runtime.node;

import io.synod.api.reconfig.CompareAndSetRegister;
import io.synod.api.transport.PeerAddress;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reaches the configuration master, which is one key of a key-value cluster. A thread of its own
 * uses one connection at a time, so that the loop never waits. A new request replaces one that has
 * not started. This class does not repeat unanswered requests; the caller does.
 */
final class RespMasterRegister implements CompareAndSetRegister, AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(RespMasterRegister.class);

  private final List<PeerAddress> servers;
  private final String key;
  private final Consumer<LoopTask> loop;
  private final ExecutorService thread;
  private final AtomicReference<Question> next = new AtomicReference<>();
  private int server;
  private RespClient link;

  private record Question(byte[] expected, byte[] update, Consumer<byte[]> then) {}

  RespMasterRegister(String name, List<PeerAddress> servers, String key, Consumer<LoopTask> loop) {
    this.servers = List.copyOf(servers);
    this.key = key;
    this.loop = loop;
    this.thread = Executors.newSingleThreadExecutor(task -> {
      Thread own = new Thread(task, name);
      own.setDaemon(true);
      return own;
    });
  }

  @Override
  public void compareAndSet(byte[] expected, byte[] update, Consumer<byte[]> then) {
    Question question = new Question(expected.clone(), update.clone(), then);
    if (next.getAndSet(question) == null) {
      thread.execute(this::serve);
    }
  }

  private void serve() {
    Question question = next.getAndSet(null);
    try {
      if (link == null) {
        link = RespClient.open(servers.get(server));
      }
      byte[] current = link.swap(key, question.expected(), question.update());
      loop.accept(() -> question.then().accept(current));
    } catch (IOException e) {
      LOG.debug("the configuration master at {} does not answer: {}", servers.get(server),
          e.getMessage());
      hangUp();
      server = (server + 1) % servers.size();
    }
  }

  private void hangUp() {
    if (link != null) {
      link.close();
      link = null;
    }
  }

  /** Pending requests get no answer. */
  @Override
  public void close() {
    thread.execute(this::hangUp);
    thread.shutdown();
  }
}
