package io.synod.runtime.config.check;

import io.synod.runtime.config.text.KeyNames;
import io.synod.runtime.config.text.PathText;
import io.synod.security.PlainText;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Finds signs that the writer of a value meant something else. The value keeps its meaning, because
 * a running cluster may depend on it. No doubt repeats the value, which may be a secret.
 */
public final class Doubts {
  private static final Pattern QUOTED =
      Pattern.compile("(?s)[\"'`\u201c\u201e\u2018].*[\"'`\u201d\u201c\u2019][,;]?(\\s+#.*)?");
  private static final Pattern COMMENT = Pattern.compile("(?:^|\\s)(#)|\\s(//|;)(?:\\s|$)");
  private static final Pattern INVISIBLE = Pattern.compile("[\\p{Cf}\\p{Z}&&[^ ]]");
  private static final Pattern WHOLE_VARIABLE = Pattern.compile("\\$[A-Z][A-Z_]+");

  private Doubts() {}

  /** For sources in which neither quotes nor comments have a meaning within a value. */
  public static List<String> ofPlainText(String written) {
    List<String> doubts = new ArrayList<>();
    if (QUOTED.matcher(written).matches()) {
      doubts.add("the quotes are part of the value; remove them unless this is meant");
    }
    Matcher comment = COMMENT.matcher(written);
    if (comment.find()) {
      doubts.add(comment.group().strip() + " begins no comment here, so the rest of the line is"
          + " part of the value; give a comment a line of its own");
    }
    return doubts;
  }

  /** For all formats of files. */
  public static List<String> ofValue(String key, String text, Map<String, String> environment) {
    List<String> doubts = new ArrayList<>();
    Matcher invisible = INVISIBLE.matcher(text);
    if (invisible.find()) {
      int found = text.codePointAt(invisible.start());
      doubts.add("the value contains " + (found == '\u00a0' || found == '\u202f'
          ? "a no-break space" : "an invisible character") + " (" + PlainText.code(found)
          + "); remove it unless this is meant");
    }
    boolean variable = WHOLE_VARIABLE.matcher(text).matches() || PathText.VARIABLE.matcher(text)
        .results().map(PathText::name).anyMatch(environment::containsKey);
    if (variable && !KeyNames.isPath(key)) {
      doubts.add("the value seems to name an environment variable, but is taken as it is; write"
          + " ${env:NAME} for a variable");
    }
    return doubts;
  }
}
