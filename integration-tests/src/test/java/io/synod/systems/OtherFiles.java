package io.synod.systems;

import static io.synod.systems.OtherFileSystem.unwrap;

import java.io.IOException;
import java.net.URI;
import java.nio.channels.Channel;
import java.nio.channels.FileChannel;
import java.nio.channels.SeekableByteChannel;
import java.nio.file.AccessMode;
import java.nio.file.CopyOption;
import java.nio.file.DirectoryStream;
import java.nio.file.FileStore;
import java.nio.file.FileSystem;
import java.nio.file.LinkOption;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.FileAttributeView;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFileAttributes;
import java.nio.file.spi.FileSystemProvider;
import java.util.Iterator;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.StreamSupport;

/** The default provider of a JVM whose real files refuse what an {@link OtherSystem} refuses. */
public final class OtherFiles extends FileSystemProvider {
  private final OtherSystem system = OtherSystem.valueOf(System.getProperty(OtherSystem.PROPERTY));
  private final Map<Channel, Path> opened = new ConcurrentHashMap<>();
  private final FileSystemProvider real;
  private final OtherFileSystem files;

  /** For the JVM. */
  public OtherFiles(FileSystemProvider real) {
    this.real = real;
    this.files =
        new OtherFileSystem(this, real.getFileSystem(URI.create("file:///")), system.isPosix());
  }

  private void refusePermissions(boolean used) {
    if (used && !system.isPosix()) {
      throw new UnsupportedOperationException("this system has no POSIX permissions");
    }
  }

  private Path removed(Path path) throws IOException {
    opened.keySet().removeIf(channel -> !channel.isOpen());
    system.remove(unwrap(path).toAbsolutePath(), opened);
    return unwrap(path);
  }

  @Override
  public FileChannel newFileChannel(
      Path path, Set<? extends OpenOption> options, FileAttribute<?>... attributes)
      throws IOException {
    refusePermissions(attributes.length > 0);
    Path file = unwrap(path).toAbsolutePath();
    system.open(file, options);
    FileChannel channel = real.newFileChannel(file, options, attributes);
    opened.put(channel, file);
    return channel;
  }

  @Override
  public SeekableByteChannel newByteChannel(
      Path path, Set<? extends OpenOption> options, FileAttribute<?>... attributes)
      throws IOException {
    return newFileChannel(path, options, attributes);
  }

  @Override
  public DirectoryStream<Path> newDirectoryStream(
      Path directory, DirectoryStream.Filter<? super Path> filter) throws IOException {
    DirectoryStream<Path> entries =
        real.newDirectoryStream(unwrap(directory), entry -> filter.accept(files.wrap(entry)));
    return new DirectoryStream<>() {
      @Override
      public Iterator<Path> iterator() {
        return StreamSupport.stream(entries.spliterator(), false).map(files::wrap).iterator();
      }

      @Override
      public void close() throws IOException {
        entries.close();
      }
    };
  }

  @Override
  public void createDirectory(Path directory, FileAttribute<?>... attributes) throws IOException {
    refusePermissions(attributes.length > 0);
    real.createDirectory(unwrap(directory), attributes);
  }

  @Override
  public void createLink(Path link, Path existing) throws IOException {
    real.createLink(unwrap(link), unwrap(existing));
  }

  @Override
  public void delete(Path path) throws IOException {
    real.delete(removed(path));
  }

  @Override
  public void copy(Path from, Path to, CopyOption... options) throws IOException {
    real.copy(unwrap(from), removed(to), options);
  }

  @Override
  public void move(Path from, Path to, CopyOption... options) throws IOException {
    real.move(removed(from), removed(to), options);
  }

  @Override
  public <V extends FileAttributeView> V getFileAttributeView(
      Path path, Class<V> type, LinkOption... options) {
    return type == PosixFileAttributeView.class && !system.isPosix() ? null
        : real.getFileAttributeView(unwrap(path), type, options);
  }

  @Override
  public <A extends BasicFileAttributes> A readAttributes(
      Path path, Class<A> type, LinkOption... options) throws IOException {
    refusePermissions(type == PosixFileAttributes.class);
    return real.readAttributes(unwrap(path), type, options);
  }

  @Override
  public Map<String, Object> readAttributes(Path path, String names, LinkOption... options)
      throws IOException {
    refusePermissions(names.matches("(posix|unix):.*"));
    return real.readAttributes(unwrap(path), names, options);
  }

  @Override
  public void setAttribute(Path path, String name, Object value, LinkOption... options)
      throws IOException {
    refusePermissions(name.matches("(posix|unix):.*"));
    real.setAttribute(unwrap(path), name, value, options);
  }

  @Override
  public String getScheme() {
    return real.getScheme();
  }

  @Override
  public FileSystem newFileSystem(URI uri, Map<String, ?> environment) {
    throw new UnsupportedOperationException();
  }

  @Override
  public FileSystem getFileSystem(URI uri) {
    return files;
  }

  @Override
  public Path getPath(URI uri) {
    return files.wrap(real.getPath(uri));
  }

  @Override
  public boolean isSameFile(Path one, Path other) throws IOException {
    return real.isSameFile(unwrap(one), unwrap(other));
  }

  @Override
  public boolean isHidden(Path path) throws IOException {
    return real.isHidden(unwrap(path));
  }

  @Override
  public FileStore getFileStore(Path path) throws IOException {
    return real.getFileStore(unwrap(path));
  }

  @Override
  public void checkAccess(Path path, AccessMode... modes) throws IOException {
    real.checkAccess(unwrap(path), modes);
  }
}
