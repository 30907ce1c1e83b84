package io.synod.runtime.node.monitor;

import io.synod.api.node.NodeResources;
import io.synod.api.node.ProcessCounts;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Measures the directory of a node, which need not exist. Any thread. */
public final class ProcessResources implements NodeResources, ProcessCounts.Source {
  private final ProcessCounts counts;
  private final Path directory;
  private final long reserve;
  private final Supplier<Optional<Instant>> certificateEnd;

  /** For the node with this directory. */
  public ProcessResources(Path directory, Supplier<Optional<Instant>> certificateEnd) {
    this(directory, 0, certificateEnd, new ProcessCounts());
  }

  /** The same for one that rejects writes when fewer bytes are free than {@code reserve}. */
  public ProcessResources(Path directory, long reserve, Supplier<Optional<Instant>> certificateEnd,
      ProcessCounts counts) {
    this.counts = counts;
    this.reserve = reserve;
    this.directory = directory;
    this.certificateEnd = certificateEnd;
  }

  @Override
  public OptionalLong dataBytes() {
    if (!isKept()) {
      return OptionalLong.empty();
    }
    return OptionalLong.of(sizeOfAll(directory));
  }

  @Override
  public OptionalLong freeDiskBytes() {
    try {
      return isKept() ? OptionalLong.of(Files.getFileStore(directory).getUsableSpace())
          : OptionalLong.empty();
    } catch (IOException e) {
      return OptionalLong.empty();
    }
  }

  @Override
  public OptionalLong reservedDiskBytes() {
    return isKept() ? OptionalLong.of(reserve) : OptionalLong.empty();
  }

  @Override
  public Optional<Instant> certificateEnd() {
    return certificateEnd.get();
  }

  @Override
  public ProcessCounts counts() {
    return counts;
  }

  private boolean isKept() {
    return !directory.toString().isEmpty() && Files.isDirectory(directory);
  }

  /** Leaves out what cannot be read, such as {@code lost+found} or a file that was just deleted. */
  private static long sizeOfAll(Path parent) {
    try (Stream<Path> files = Files.list(parent)) {
      return files.mapToLong(ProcessResources::size).sum();
    } catch (IOException | UncheckedIOException e) {
      return 0;
    }
  }

  private static long size(Path file) {
    try {
      return Files.isDirectory(file, LinkOption.NOFOLLOW_LINKS) ? sizeOfAll(file)
          : Files.size(file);
    } catch (IOException e) {
      return 0;
    }
  }
}
