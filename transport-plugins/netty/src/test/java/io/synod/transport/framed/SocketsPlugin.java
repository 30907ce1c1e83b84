package io.synod.transport.framed;

import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;

/** The simplest transport: blocking sockets, with no line for TLS. */
class SocketsPlugin extends FramedTransportPlugin {
  @Override
  public String name() {
    return "sockets";
  }

  @Override
  public String description() {
    return "blocking sockets";
  }

  @Override
  protected Port listen(Endpoint at, Acceptor acceptor) throws IOException {
    ServerSocket port =
        new ServerSocket(at.address().port(), 0, InetAddress.getByName(at.address().host()));
    Thread accepting = start(() -> {
      while (true) {
        Line line = new Line(port.accept());
        line.passTo(acceptor.accept(line));
      }
    }, () -> { });
    return new Port(port.getLocalPort(), () -> {
      port.close();
      accepting.join();
    });
  }

  @Override
  protected FrameConnection connect(Endpoint to, FrameConnection.Receiver receiver)
      throws IOException, InterruptedException {
    Line line = new Line(new Socket(to.address().host(), to.address().port()));
    line.passTo(receiver);
    return line;
  }

  private interface Loop {
    void run() throws IOException;
  }

  private static Thread start(Loop untilClosed, Runnable then) {
    Thread thread = new Thread(() -> {
      try {
        untilClosed.run();
      } catch (IOException e) {
        then.run();
      }
    });
    thread.setDaemon(true);
    thread.start();
    return thread;
  }

  private record Line(Socket socket) implements FrameConnection {
    void passTo(Receiver receiver) {
      start(() -> {
        socket.setTcpNoDelay(true);
        DataInputStream in = new DataInputStream(socket.getInputStream());
        while (true) {
          byte[] frame = new byte[in.readUnsignedShort()];
          in.readFully(frame);
          receiver.onFrame(frame);
        }
      }, receiver::onClosed);
    }

    @Override
    public void send(byte[] frame) throws IOException {
      socket.getOutputStream().write(ByteBuffer.allocate(Short.BYTES + frame.length)
          .putShort((short) frame.length).put(frame).array());
    }

    @Override
    public void close() throws IOException {
      socket.close();
    }
  }
}
