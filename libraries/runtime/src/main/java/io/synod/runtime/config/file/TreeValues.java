package io.synod.runtime.config.file;

import io.synod.runtime.config.Interpolation;
import io.synod.runtime.config.file.FileEntries.Entry;
import io.synod.runtime.config.file.FileEntries.Form;
import io.synod.runtime.config.text.KeyNames;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.yaml.snakeyaml.nodes.ScalarNode;
import org.yaml.snakeyaml.nodes.Tag;

/** Takes the values of a YAML text as they are written, and notices where YAML drops a part. */
final class TreeValues {
  private static final Set<Tag> TEXTS =
      Set.of(Tag.STR, Tag.INT, Tag.FLOAT, Tag.BOOL, Tag.TIMESTAMP, Tag.NULL, Tag.MERGE, Tag.YAML);
  private static final String QUOTE = "; put the value in quotes";

  private final String yaml;
  /** The parser's positions count code points. */
  private final int[] characters;
  private final boolean json;

  TreeValues(String yaml, boolean json) {
    this.yaml = yaml;
    this.characters = yaml.codePoints().toArray();
    this.json = json;
  }

  Entry of(String key, ScalarNode node, String where) {
    int start = node.getStartMark().getIndex();
    int end = node.getEndMark().getIndex();
    String text = node.getValue();
    boolean none = node.getTag().equals(Tag.NULL);
    boolean secret = KeyNames.isSecret(key);
    boolean unusedAnchor = node.getAnchor() != null && !yaml.contains("*" + node.getAnchor());
    boolean cut = node.isPlain() && commentWithoutBlank(end);
    if (!TEXTS.contains(node.getTag()) || text.isEmpty() && at(start) == '!' && node.isPlain()) {
      return Entry.faulty(where, "in YAML, ! begins a tag and no value" + QUOTE);
    } else if (unusedAnchor && none) {
      return Entry.faulty(where, "in YAML, & begins an anchor and no value" + QUOTE);
    } else if (none && secret && text.isEmpty() && cut) {
      return Entry.faulty(where, "in YAML, # begins a comment and no value" + QUOTE);
    } else if (none && secret && !text.isEmpty() && !json) {
      return Entry.faulty(where, "YAML takes this word for no value at all; put it in quotes, or"
          + " write \"\" for none");
    } else if (text.length() > Interpolation.MAX_LENGTH) {
      return Entry.faulty(where, Interpolation.TOO_LONG);
    }
    List<String> doubts = new ArrayList<>();
    if (unusedAnchor) {
      doubts.add("the first word is an anchor because of its &, and no part of the value" + QUOTE);
    }
    if (secret && (text.startsWith(" ") || text.endsWith(" "))) {
      doubts.add("blanks at the beginning and at the end are no part of the value, even in quotes");
    }
    if (cut && secret) {
      doubts.add("# begins a comment; if it is a part of the value, put the value in quotes");
    }
    boolean escaped = !node.isPlain() && new String(characters, start, end - start).contains("\\");
    Form form = none ? Form.NULL : escaped ? Form.ESCAPED : Form.PLAIN;
    return new Entry(none ? "" : text.strip(), where, form, doubts);
  }

  /** The elements of a list as one value. */
  static Entry joined(List<Entry> elements, String where) {
    List<Entry> given = elements.stream().filter(each -> each.form() != Form.NULL).toList();
    if (given.stream().mapToLong(each -> each.text().length()).sum() > Interpolation.MAX_LENGTH) {
      return Entry.faulty(where, Interpolation.TOO_LONG);
    }
    boolean escaped = given.stream().anyMatch(each -> each.form() == Form.ESCAPED);
    return new Entry(given.stream().map(Entry::text).collect(Collectors.joining(",")), where,
        given.isEmpty() ? Form.NULL : escaped ? Form.ESCAPED : Form.PLAIN,
        given.stream().map(Entry::fault).flatMap(Optional::stream).findFirst(),
        given.stream().flatMap(each -> each.doubts().stream()).distinct().toList());
  }

  /** People put a blank after the # of a comment. */
  private boolean commentWithoutBlank(int from) {
    int next = from;
    while (at(next) == ' ') {
      next++;
    }
    return at(next) == '#' && !Character.isWhitespace(at(next + 1));
  }

  private int at(int index) {
    return index < characters.length ? characters[index] : '\n';
  }
}
