package dev.faultline.harness;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.CharacterCodingException;
import java.nio.file.AccessDeniedException;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.FileSystemLoopException;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;
import java.nio.file.Path;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * Says in words why a file cannot be read or written. The message of an {@link
 * AccessDeniedException}, for one, is the file's name and nothing else.
 */
public final class IoErrors {
  private static final String FULL = "no space left";

  private IoErrors() {}

  /** The reason alone, such as {@code permission denied}, for a message that names the file. */
  public static String reason(IOException e) {
    return switch (e) {
      case AccessDeniedException denied -> "permission denied";
      case NoSuchFileException missing -> "there is no such file or directory";
      case NotDirectoryException file -> "not a directory";
      case DirectoryNotEmptyException full -> "the directory is not empty";
      case FileAlreadyExistsException there -> "it exists already";
      case FileSystemLoopException loop -> "its links lead in a circle";
      case FileSystemException other when other.getReason() != null -> lower(other.getReason());
      case CharacterCodingException binary -> "it is not text in UTF-8";
      default -> e.getMessage() == null ? e.getClass().getSimpleName() : lower(e.getMessage());
    };
  }

  /**
   * What a person is told who named a file: the file, what failed and why. Where something else is
   * in the way, such as a directory above it, that is named too.
   *
   * @param problem such as {@code cannot be read}
   */
  public static EnvironmentException about(Path file, String problem, IOException e) {
    String where = where(file, e);
    return e instanceof NoSuchFileException && where.isEmpty()
        ? new EnvironmentException(file + ": " + reason(e), e)
        : new EnvironmentException(file + ": " + problem + ": " + where + reason(e) + remedy(e), e);
  }

  /** The reason after the name of the file, where that is known. */
  public static String line(IOException e) {
    String file = e instanceof FileSystemException at ? at.getFile() : null;
    return (file == null ? "" : file + ": ") + reason(e) + remedy(e);
  }

  /** The trouble with a file that stopped something, however often it was wrapped; null if none. */
  public static @Nullable IOException within(Throwable error) {
    for (Throwable cause = error; cause != null; cause = cause.getCause()) {
      if (cause instanceof UncheckedIOException unchecked) {
        return unchecked.getCause();
      }
    }
    return null;
  }

  private static String remedy(IOException e) {
    return reason(e).startsWith(FULL) ? "; make room, or name a place on another disk" : "";
  }

  private static String where(Path file, IOException e) {
    String culprit = e instanceof FileSystemException at ? at.getFile() : null;
    return culprit == null || culprit.equals(file.toString()) ? "" : culprit + ": ";
  }

  /** The system's own words begin with a capital letter, such as "No space left on device". */
  private static String lower(@Nullable String text) {
    String words = String.valueOf(text);
    boolean sentence = words.length() > 1 && Character.isLowerCase(words.charAt(1));
    return sentence ? words.substring(0, 1).toLowerCase(Locale.ROOT) + words.substring(1) : words;
  }
}
