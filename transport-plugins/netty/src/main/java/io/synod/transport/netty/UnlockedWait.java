package io.synod.transport.netty;

import io.netty.channel.IoEvent;
import io.netty.channel.IoHandle;
import io.netty.channel.IoHandler;
import io.netty.channel.IoHandlerContext;
import io.netty.channel.IoRegistration;
import io.netty.channel.epoll.EpollIoHandle;
import io.netty.channel.unix.FileDescriptor;
import java.util.concurrent.locks.Lock;

/**
 * Gives up the lock of a {@link PolledEventLoop} while that waits for its sockets, and takes it
 * again for each socket that is ready.
 */
record UnlockedWait(IoHandler inner, Lock lock) implements IoHandler {
  @Override
  public int run(IoHandlerContext context) {
    lock.unlock();
    try {
      return inner.run(context);
    } finally {
      lock.lock();
    }
  }

  @Override
  public IoRegistration register(IoHandle socket) throws Exception {
    return inner.register(new Locked((EpollIoHandle) socket, lock));
  }

  @Override
  public void initialize() {
    inner.initialize();
  }

  @Override
  public void prepareToDestroy() {
    inner.prepareToDestroy();
  }

  @Override
  public void destroy() {
    inner.destroy();
  }

  @Override
  public void wakeup() {
    inner.wakeup();
  }

  @Override
  public boolean isCompatible(Class<? extends IoHandle> type) {
    return inner.isCompatible(type);
  }

  private record Locked(EpollIoHandle socket, Lock lock) implements EpollIoHandle {
    @Override
    public void handle(IoRegistration registration, IoEvent event) {
      lock.lock();
      try {
        socket.handle(registration, event);
      } finally {
        lock.unlock();
      }
    }

    @Override
    public FileDescriptor fd() {
      return socket.fd();
    }

    @Override
    public void registered() {
      socket.registered();
    }

    @Override
    public void unregistered() {
      socket.unregistered();
    }

    @Override
    public void close() throws Exception {
      socket.close();
    }
  }
}
