package io.synod.runtime.master;

import io.synod.api.transport.PeerAddress;
import io.synod.security.RecentAddresses;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;

/** A blocking connection to a Redis port. After an exception it must be closed. */
public final class RespClient implements AutoCloseable {
  private static final int MAX_BYTES = 1 << 24;
  private static final int MAX_LINE_BYTES = 4096;
  /** The first byte of a TLS record with an alert. */
  private static final int TLS_ALERT = 21;

  private final Socket socket;
  private final DataInputStream in;
  private final OutputStream out;

  /** The server has answered with an error, whose text is the message. */
  static final class ErrorReply extends IOException {
    private static final long serialVersionUID = 1;

    ErrorReply(String text) {
      super(text);
    }
  }

  private RespClient(Socket socket) throws IOException {
    this.socket = socket;
    this.in = new DataInputStream(new BufferedInputStream(socket.getInputStream()));
    this.out = new BufferedOutputStream(socket.getOutputStream());
  }

  /** Connects; {@code millis} limits this for each address, and each later silence. */
  static RespClient open(PeerAddress server, Optional<SSLContext> tls, int millis)
      throws IOException {
    Socket socket = connect(server, millis);
    try {
      socket.setSoTimeout(millis);
      socket.setTcpNoDelay(true);
      if (tls.isEmpty()) {
        return new RespClient(socket);
      }
      SSLSocket secure = (SSLSocket) tls.get().getSocketFactory()
          .createSocket(socket, server.host(), server.port(), true);
      secure.setEnabledProtocols(new String[] {"TLSv1.3"});
      secure.startHandshake();
      return new RespClient(secure);
    } catch (IOException e) {
      socket.close();
      throw e;
    }
  }

  /** A name may have several addresses, and the server need not listen on all of them. */
  private static Socket connect(PeerAddress server, int millis) throws IOException {
    List<InetSocketAddress> addresses = RecentAddresses.of(server.host(),
        host -> Stream.of(InetAddress.getAllByName(host))
            .map(each -> new InetSocketAddress(each, server.port())).toList());
    for (int i = 0; ; i++) {
      Socket socket = new Socket();
      try {
        socket.connect(addresses.get(i), millis);
        return socket;
      } catch (IOException e) {
        socket.close();
        if (i == addresses.size() - 1) {
          throw e;
        }
      }
    }
  }

  /** Changes the longest silence of the server. */
  void patience(int millis) throws IOException {
    socket.setSoTimeout(millis);
  }

  static byte[] text(String text) {
    return text.getBytes(StandardCharsets.UTF_8);
  }

  /** Adds a command, which is sent when the next reply is read. */
  void send(String command, byte[]... arguments) throws IOException {
    out.write(text("*" + (1 + arguments.length) + "\r\n"));
    word(text(command));
    for (byte[] argument : arguments) {
      word(argument);
    }
  }

  private void word(byte[] word) throws IOException {
    out.write(text("$" + word.length + "\r\n"));
    out.write(word);
    out.write(text("\r\n"));
  }

  /** The next reply, which is no array; nil has no bytes. */
  byte[] value() throws IOException {
    return value(line());
  }

  /** The next reply, which is an array of this length, or nil. */
  Optional<List<byte[]>> array(int length) throws IOException {
    String line = line();
    if (line.equals("*-1") || line.equals("$-1")) {
      return Optional.empty();
    } else if (!line.equals("*" + length)) {
      throw unexpected(line);
    }
    List<byte[]> values = new ArrayList<>();
    while (values.size() < length) {
      values.add(value());
    }
    return Optional.of(values);
  }

  private byte[] value(String line) throws IOException {
    if (line.startsWith(":") || line.startsWith("+")) {
      return text(line.substring(1));
    } else if (line.equals("$-1")) {
      return new byte[0];
    } else if (!line.matches("\\$[0-9]{1,8}")) {
      throw unexpected(line);
    }
    int length = Integer.parseInt(line.substring(1));
    if (length > MAX_BYTES) {
      throw new IOException("an answer of " + length + " bytes");
    }
    byte[] bytes = new byte[length];
    in.readFully(bytes);
    line();
    return bytes;
  }

  private static IOException unexpected(String line) {
    return line.startsWith("-") ? new ErrorReply(line.substring(1))
        : new IOException("this is not the answer of a Redis port: " + line);
  }

  /** Lines reach the log, so all but printable characters are replaced. */
  private String line() throws IOException {
    out.flush();
    StringBuilder line = new StringBuilder();
    for (int c = in.read(); c != '\n'; c = in.read()) {
      if (c < 0 || c == TLS_ALERT && line.isEmpty()) {
        throw new EOFException("it has closed the connection");
      } else if (line.length() >= MAX_LINE_BYTES) {
        throw new IOException("a line of more than " + MAX_LINE_BYTES + " bytes");
      } else if (c != '\r') {
        line.append(c >= ' ' && c <= '~' ? (char) c : '?');
      }
    }
    return line.toString();
  }

  @Override
  public void close() {
    try {
      socket.close();
    } catch (IOException e) {
      // The connection is not used any more.
    }
  }
}
