package io.synod.runtime.config.file;

import io.synod.security.PlainText;
import java.util.List;
import java.util.regex.Pattern;
import org.yaml.snakeyaml.error.Mark;
import org.yaml.snakeyaml.error.MarkedYAMLException;
import org.yaml.snakeyaml.error.YAMLException;
import org.yaml.snakeyaml.reader.ReaderException;

/** Rewrites the errors of the YAML parser, because they quote lines that may contain secrets. */
final class SyntaxErrors {
  private static final Pattern NO_BREAK_SPACE = Pattern.compile("(^ *+|[:,-])\u00a0");

  private SyntaxErrors() {}

  /** File, line and cause. {@code reached} is the line up to which the parser has read. */
  static String describe(String file, String text, int reached, YAMLException error) {
    if (error instanceof MarkedYAMLException marked && marked.getProblemMark() != null) {
      String context = String.valueOf(marked.getContext());
      boolean unfinished = context.contains("simple key") || context.contains("a quoted scalar");
      Mark place = unfinished && marked.getContextMark() != null
          ? marked.getContextMark() : marked.getProblemMark();
      List<String> lines = text.lines().limit(place.getLine() + 1L).toList();
      // The parser may notice a no-break space only in the next line.
      for (int line = Math.max(1, lines.size() - 1); line <= lines.size(); line++) {
        if (NO_BREAK_SPACE.matcher(lines.get(line - 1)).find()) {
          return file + ":" + line + ": cannot be read: has a no-break space (U+00A0) where a"
              + " blank is needed";
        }
      }
      return file + ":" + lines.size() + ": cannot be read: "
          + cause(context + ": " + marked.getProblem());
    } else if (error instanceof ReaderException unprintable) {
      int at = Math.max(0, text.indexOf(unprintable.getCodePoint()));
      return file + ":" + text.substring(0, at + 1).lines().count() + ": cannot be read: contains a"
          + " control character (" + PlainText.code(unprintable.getCodePoint()) + ")";
    }
    return file + ":" + reached + ": cannot be read: " + cause(String.valueOf(error.getMessage()));
  }

  private static String cause(String problem) {
    if (problem.startsWith("Nesting Depth")) {
      return "nested too deeply: the limit is " + FileEntries.MAX_DEPTH + " levels";
    } else if (problem.startsWith("Number of aliases")) {
      return "too many aliases of sections and lists";
    } else if (problem.contains("alias") || problem.contains("anchor")) {
      return "* begins an alias and & an anchor, but this one is not valid; put a value that begins"
          + " with such a character in quotes";
    } else if (problem.contains("escape")) {
      return "within double quotes a backslash begins an escape; write \\\\ for a backslash, or /"
          + " in a path";
    } else if (problem.contains("(TAB)")) {
      return "a tab is not allowed here; indent with blanks";
    } else if (problem.contains("a quoted scalar")) {
      return "the quotes that begin here are not closed";
    } else if (problem.contains("simple key")) {
      return "expected a key, a colon and a blank before the value";
    } else if (problem.contains("mapping values are not allowed")) {
      return "a colon is not allowed here; check the indentation and the colon of the line before,"
          + " and put a value that contains ': ' in quotes";
    } else if (problem.contains("while parsing a flow")) {
      return "a comma, a value or a closing bracket is missing, or a value needs quotes";
    } else if (problem.contains("while parsing a block") && problem.contains("<block ")) {
      return "the indentation does not fit to the lines before, or the value needs quotes";
    } else if (problem.contains("<document start>")) {
      return "text follows the end of the configuration";
    }
    return "a character is not allowed here; put a value that begins with punctuation in quotes";
  }
}
