package io.synod.commands.cli;

import java.io.EOFException;
import java.io.UncheckedIOException;
import java.net.ConnectException;
import java.nio.channels.UnresolvedAddressException;
import java.nio.file.AccessDeniedException;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;
import java.util.regex.Pattern;

/**
 * Describes errors of files and connections in words. Many exceptions of the JDK have no message,
 * or only a path, and tell what happened by their class alone.
 */
public final class IoErrors {
  /** Netty puts the system call and the number of the error before the words. */
  private static final Pattern SYSTEM_CALL =
      Pattern.compile("\\w+\\(\\.\\.\\) failed( with error\\(-?\\d+\\))?: ");
  private static final String UNKNOWN = "input or output failed";

  private IoErrors() {}

  /** What went wrong, after the name of the file if the exception has one. */
  public static String withFile(Throwable e) {
    return e instanceof FileSystemException failed && failed.getFile() != null
        ? failed.getFile() + ": " + reason(e) : reason(e);
  }

  /** What went wrong, for a sentence that already names the file or the address. */
  public static String reason(Throwable e) {
    if (e instanceof UncheckedIOException) {
      return reason(e.getCause());
    } else if (e instanceof FileSystemException failed) {
      return ofFile(failed);
    } else if (e.getMessage() != null) {
      return SYSTEM_CALL.matcher(e.getMessage()).replaceAll("");
    } else if (e instanceof ConnectException) {
      return root(e) instanceof UnresolvedAddressException
          ? "the host name is unknown" : "no connection could be made";
    }
    return e instanceof EOFException ? "it ends too early" : UNKNOWN;
  }

  private static String ofFile(FileSystemException e) {
    if (e instanceof NoSuchFileException) {
      return "no such file or directory";
    } else if (e instanceof AccessDeniedException) {
      return "permission denied";
    } else if (e instanceof FileAlreadyExistsException) {
      return "a file with this name exists";
    } else if (e instanceof NotDirectoryException) {
      return "not a directory";
    } else if (e instanceof DirectoryNotEmptyException) {
      return "the directory is not empty";
    }
    return e.getReason() == null ? UNKNOWN : e.getReason();
  }

  private static Throwable root(Throwable e) {
    return e.getCause() == null ? e : root(e.getCause());
  }
}
