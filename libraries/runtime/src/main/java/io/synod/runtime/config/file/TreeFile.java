package io.synod.runtime.config.file;

import io.synod.runtime.config.Interpolation;
import io.synod.runtime.config.InvalidConfigurationException;
import io.synod.runtime.config.file.FileEntries.Entry;
import io.synod.runtime.config.file.FileEntries.Form;
import io.synod.runtime.config.text.KeyNames;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.composer.Composer;
import org.yaml.snakeyaml.error.YAMLException;
import org.yaml.snakeyaml.nodes.MappingNode;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.NodeTuple;
import org.yaml.snakeyaml.nodes.ScalarNode;
import org.yaml.snakeyaml.nodes.SequenceNode;
import org.yaml.snakeyaml.nodes.Tag;
import org.yaml.snakeyaml.parser.ParserImpl;
import org.yaml.snakeyaml.reader.StreamReader;
import org.yaml.snakeyaml.resolver.Resolver;

/**
 * Reads YAML, and so JSON. Nested maps and dotted keys mean the same; the elements of a list are
 * joined by commas. Every value is the text that was written: only its key knows its type.
 */
final class TreeFile {
  private final Path file;
  private final String yaml;
  private final FileEntries into;
  private final TreeValues values;
  private final Deque<Node> open = new ArrayDeque<>();

  private TreeFile(Path file, String yaml, FileEntries into) {
    this.file = file;
    this.yaml = yaml;
    this.into = into;
    this.values = new TreeValues(yaml, file.toString().matches("(?is).*\\.json"));
  }

  static void read(Path file, String yaml, FileEntries into) throws InvalidConfigurationException {
    TreeFile tree = new TreeFile(file, yaml, into);
    for (Node document : tree.documents()) {
      if (!(document instanceof MappingNode map)) {
        throw into.giveUp(tree.where(document) + ": expected keys with values (in JSON an object,"
            + " in YAML lines such as 'synod.node: n1'), but found "
            + (document instanceof SequenceNode ? "a list" : "only a text"));
      }
      tree.section("", map, new HashSet<>());
    }
    into.earlier().putAll(EarlierReading.ofYaml(yaml, into.entries()));
  }

  /** At most one, without those that are empty. */
  private List<Node> documents() throws InvalidConfigurationException {
    LoaderOptions options = new LoaderOptions();
    options.setNestingDepthLimit(FileEntries.MAX_DEPTH);
    StreamReader reader = new StreamReader(yaml);
    List<Node> documents = new ArrayList<>();
    try {
      Composer composer = new Composer(new ParserImpl(reader, options), new Resolver(), options);
      while (composer.checkNode()) {
        Node document = composer.getNode();
        if (document.getTag().equals(Tag.NULL)) {
          continue;
        } else if (!documents.isEmpty()) {
          throw into.giveUp(where(document) + ": a second document begins here; remove the ---");
        }
        documents.add(document);
      }
    } catch (YAMLException e) {
      throw into.giveUp(SyntaxErrors.describe(file.toString(), yaml, reader.getLine() + 1, e));
    } catch (IllegalArgumentException e) {
      throw into.giveUp(file + ":" + (reader.getLine() + 1) + ": cannot be read: an escape after a"
          + " backslash, or a tag after !, is not valid; put the value in single quotes");
    }
    return documents;
  }

  /** {@code taken} has the names that a section has itself, if {@code map} is merged into it. */
  private void section(String prefix, MappingNode map, Set<String> taken)
      throws InvalidConfigurationException {
    enter(map, where(map));
    Map<String, String> own = new HashMap<>();
    List<Node> merged = new ArrayList<>();
    for (NodeTuple tuple : map.getValue()) {
      String where = where(tuple.getKeyNode());
      Node value = tuple.getValueNode();
      into.count(where);
      if (!(tuple.getKeyNode() instanceof ScalarNode key)) {
        throw into.giveUp(where + ": a key must be a text; put a value that begins with { or [ in"
            + " quotes, and fill in templates first");
      }
      String name = PropertiesFile.withoutInvisibleEnds(key.getValue());
      if (key.getTag().equals(Tag.MERGE)) {
        merged.addAll(value instanceof SequenceNode all ? all.getValue() : List.of(value));
      } else if (!taken.contains(name)) {
        String first = own.putIfAbsent(name, where);
        if (first != null && value instanceof MappingNode) {
          into.warn(where + ": " + KeyNames.shown(prefix + name) + " is given twice, first at "
              + first + "; both count, but earlier releases ignored the first: join them");
        }
        value(prefix + name, value, where);
      }
    }
    taken.addAll(own.keySet());
    for (Node other : merged) {
      if (!(other instanceof MappingNode keys)) {
        throw into.giveUp(where(other) + ": << needs the alias of a section");
      }
      section(prefix, keys, taken);
    }
    open.pop();
  }

  private void value(String key, Node node, String where) throws InvalidConfigurationException {
    if (key.length() > Interpolation.MAX_LENGTH / FileEntries.MAX_DEPTH) {
      throw into.giveUp(where + ": the key is too long");
    } else if (node instanceof ScalarNode scalar) {
      put(key, values.of(key, scalar, where));
    } else if (KeyNames.isSecret(key)) {
      put(key, Entry.faulty(where, "expected a text, but found a list or a section; put a value"
          + " that begins with [, { or - in quotes"));
    } else if (node instanceof MappingNode map) {
      section(key + ".", map, new HashSet<>());
    } else {
      List<Entry> elements = new ArrayList<>();
      list(key, (SequenceNode) node, where, elements);
      if (!elements.isEmpty() || ((SequenceNode) node).getValue().isEmpty()) {
        put(key, TreeValues.joined(elements, where));
      }
    }
  }

  /** A map in a list is a part of the section. */
  private void list(String key, SequenceNode list, String where, List<Entry> elements)
      throws InvalidConfigurationException {
    enter(list, where);
    for (Node element : list.getValue()) {
      into.count(where);
      if (element instanceof ScalarNode scalar) {
        elements.add(values.of(key, scalar, where));
      } else if (element instanceof SequenceNode inner) {
        list(key, inner, where, elements);
      } else {
        value(key, element, where);
      }
    }
    open.pop();
  }

  private void enter(Node node, String where) throws InvalidConfigurationException {
    if (open.contains(node)) {
      throw into.giveUp(where + ": an alias refers to the section or list that contains it");
    } else if (open.size() > FileEntries.MAX_DEPTH) {
      throw into.giveUp(where + ": aliases are nested too deeply: the limit is "
          + FileEntries.MAX_DEPTH + " levels");
    }
    open.push(node);
  }

  /** A key without a value may be a section without keys, so it is no duplicate. */
  private void put(String key, Entry entry) {
    Entry first = into.entries().get(key);
    if (first == null || first.form() == Form.NULL) {
      into.put(key, entry);
    } else if (entry.form() != Form.NULL) {
      into.duplicate(key, entry.where(), first.where());
    }
  }

  private String where(Node node) {
    return file + ":" + (node.getStartMark().getLine() + 1);
  }
}
