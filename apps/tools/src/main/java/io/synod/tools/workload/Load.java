package io.synod.tools.workload;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;

/** The threads of the clients. */
public final class Load {
  private final int clients;
  private final Client client;
  private final LoadMeter meter;
  private final List<Thread> threads = new ArrayList<>();
  private CountDownLatch end;
  private int started;

  /** Makes a client that sends requests until {@code end} is counted down. */
  public interface Client {
    Runnable create(int number, CountDownLatch end);
  }

  public Load(int clients, Client client, LoadMeter meter) {
    this.clients = clients;
    this.client = client;
    this.meter = meter;
  }

  public void start() {
    end = new CountDownLatch(1);
    meter.start();
    for (int i = 0; i < clients; i++) {
      int number = started++;
      Thread thread = new Thread(client.create(number, end), "client-" + number);
      thread.setDaemon(true);
      thread.start();
      threads.add(thread);
    }
  }

  /** Blocks until every request is answered, or has timed out. */
  public void stop() throws InterruptedException {
    end.countDown();
    for (Thread thread : threads) {
      thread.join();
    }
    threads.clear();
  }
}
