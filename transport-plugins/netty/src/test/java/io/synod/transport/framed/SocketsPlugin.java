package io.synod.transport.framed;

import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.function.Consumer;
import javax.net.ssl.SSLSession;
import javax.net.ssl.SSLSocket;

/** The simplest transport: blocking sockets. It leaves TLS to Synod, unless a subclass adds it. */
class SocketsPlugin extends FramedTransportPlugin {
  ServerSocket newPort(Endpoint at) throws IOException {
    return new ServerSocket();
  }

  Socket newSocket(Endpoint to) throws IOException {
    return new Socket();
  }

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
    ServerSocket port = newPort(at);
    port.bind(new InetSocketAddress(at.address().host(), at.address().port()));
    Thread accepting = start(() -> {
      while (true) {
        Socket socket = port.accept();
        start(() -> {
          Line line = Line.of(socket);
          line.passTo(acceptor.accept(line));
        }, failure -> acceptor.refused(failure.toString()));
      }
    }, closed -> { });
    return new Port(port.getLocalPort(), () -> {
      port.close();
      accepting.join();
    });
  }

  @Override
  protected FrameConnection connect(Endpoint to, FrameConnection.Receiver receiver)
      throws IOException, InterruptedException {
    Socket socket = newSocket(to);
    socket.connect(new InetSocketAddress(to.address().host(), to.address().port()));
    Line line = Line.of(socket);
    line.passTo(receiver);
    return line;
  }

  private interface Loop {
    void run() throws IOException;
  }

  private static Thread start(Loop untilClosed, Consumer<IOException> then) {
    Thread thread = new Thread(() -> {
      try {
        untilClosed.run();
      } catch (IOException e) {
        then.accept(e);
      }
    });
    thread.setDaemon(true);
    thread.start();
    return thread;
  }

  private record Line(Socket socket) implements FrameConnection {
    static Line of(Socket socket) throws IOException {
      if (socket instanceof SSLSocket tls) {
        tls.startHandshake(); // closes the socket if it fails
      }
      return new Line(socket);
    }

    void passTo(Receiver receiver) {
      start(() -> {
        socket.setTcpNoDelay(true);
        DataInputStream in = new DataInputStream(socket.getInputStream());
        while (true) {
          int length = in.readInt();
          if (length < 0 || length > MAX_FRAME_BYTES) {
            throw new IOException("no frame has " + length + " bytes");
          }
          byte[] frame = new byte[length];
          in.readFully(frame);
          receiver.onFrame(frame);
        }
      }, receiver::onFailed);
    }

    @Override
    public void send(byte[] frame) throws IOException {
      socket.getOutputStream().write(ByteBuffer.allocate(Integer.BYTES + frame.length)
          .putInt(frame.length).put(frame).array());
    }

    @Override
    public Optional<SSLSession> tlsSession() {
      return socket instanceof SSLSocket tls ? Optional.of(tls.getSession()) : Optional.empty();
    }

    @Override
    public void close() throws IOException {
      socket.close();
    }
  }
}
