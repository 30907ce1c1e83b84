package io.synod.systems;

import java.io.File;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.nio.file.FileStore;
import java.nio.file.FileSystem;
import java.nio.file.Path;
import java.nio.file.PathMatcher;
import java.nio.file.WatchService;
import java.nio.file.attribute.UserPrincipalLookupService;
import java.nio.file.spi.FileSystemProvider;
import java.util.Arrays;
import java.util.Set;
import java.util.stream.StreamSupport;

/** The real file system, with paths that belong to {@link OtherFiles}. */
final class OtherFileSystem extends FileSystem {
  private final FileSystemProvider provider;
  private final FileSystem real;
  private final boolean posix;

  OtherFileSystem(FileSystemProvider provider, FileSystem real, boolean posix) {
    this.provider = provider;
    this.real = real;
    this.posix = posix;
  }

  Path wrap(Path path) {
    return (Path) Proxy.newProxyInstance(
        Path.class.getClassLoader(), new Class<?>[] {Path.class}, new Wrapped(this, path));
  }

  static Path unwrap(Path path) {
    return Proxy.isProxyClass(path.getClass())
        ? ((Wrapped) Proxy.getInvocationHandler(path)).path() : path;
  }

  private record Wrapped(OtherFileSystem system, Path path) implements InvocationHandler {
    @Override
    public Object invoke(Object proxy, Method method, Object[] arguments) throws Throwable {
      return switch (method.getName()) {
        case "getFileSystem" -> system;
        case "toFile" -> new File(path.toString());
        case "iterator" ->
            StreamSupport.stream(path.spliterator(), false).map(system::wrap).iterator();
        default -> forward(method, arguments == null ? new Object[0] : arguments);
      };
    }

    private Object forward(Method method, Object[] arguments) throws Throwable {
      try {
        Object result = method.invoke(path, Arrays.stream(arguments)
            .map(argument -> argument instanceof Path other ? unwrap(other) : argument).toArray());
        return result instanceof Path other ? system.wrap(other) : result;
      } catch (InvocationTargetException e) {
        throw e.getCause();
      }
    }
  }

  @Override
  public FileSystemProvider provider() {
    return provider;
  }

  @Override
  public void close() {
    throw new UnsupportedOperationException();
  }

  @Override
  public boolean isOpen() {
    return true;
  }

  @Override
  public boolean isReadOnly() {
    return false;
  }

  @Override
  public String getSeparator() {
    return real.getSeparator();
  }

  @Override
  public Iterable<Path> getRootDirectories() {
    return Set.of(getPath("/"));
  }

  @Override
  public Iterable<FileStore> getFileStores() {
    return real.getFileStores();
  }

  @Override
  public Set<String> supportedFileAttributeViews() {
    return posix ? real.supportedFileAttributeViews() : Set.of("basic");
  }

  @Override
  public Path getPath(String first, String... more) {
    return wrap(real.getPath(first, more));
  }

  @Override
  public PathMatcher getPathMatcher(String pattern) {
    return real.getPathMatcher(pattern);
  }

  @Override
  public UserPrincipalLookupService getUserPrincipalLookupService() {
    return real.getUserPrincipalLookupService();
  }

  @Override
  public WatchService newWatchService() {
    throw new UnsupportedOperationException();
  }
}
