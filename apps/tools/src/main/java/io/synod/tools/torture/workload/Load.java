package io.synod.tools.torture.workload;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;

/** The threads of the clients. */
public final class Load {
  private final int clients;
  private final Workload workload;
  private final LoadMeter meter;
  private final List<Thread> threads = new ArrayList<>();
  private CountDownLatch end;
  private int started;

  public Load(int clients, Workload workload, LoadMeter meter) {
    this.clients = clients;
    this.workload = workload;
    this.meter = meter;
  }

  public void start() {
    end = new CountDownLatch(1);
    meter.start();
    for (int i = 0; i < clients; i++) {
      int number = started++;
      Thread thread = new Thread(workload.client(number, end), "torture-client-" + number);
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
