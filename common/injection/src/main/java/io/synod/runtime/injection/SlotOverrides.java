package io.synod.runtime.injection;

import com.google.inject.Injector;
import com.google.inject.Key;
import com.google.inject.name.Named;
import com.google.inject.name.Names;
import io.synod.api.plugin.Plugin;
import io.synod.api.plugin.Plugins;
import io.synod.api.plugin.Slot;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * What the bindings of an application mean. In each slot a binding comes before a given plugin, and
 * that before the configured one; {@link Plugins#CONFIGURED} is the next one in this order.
 */
final class SlotOverrides {
  private final BindingGraph graph;
  private final List<Plugin> given;
  private final PluginOptions options;
  private final Map<Slot, Plugin> givenBySlot = new EnumMap<>(Slot.class);
  private final Set<Slot> bound = EnumSet.noneOf(Slot.class);
  private final Map<Key<?>, Plugin> named = new LinkedHashMap<>();
  private final List<String> errors = new ArrayList<>();
  private final List<String> warnings = new ArrayList<>();

  /** @throws BindingException with all errors */
  SlotOverrides(BindingGraph graph, List<Plugin> given, PluginOptions options, List<?> received) {
    this.graph = graph;
    this.given = given;
    this.options = options;
    given.forEach(this::takePlugin);
    UnusedBindings unused = new UnusedBindings(graph, this::isNeeded, received);
    for (Key<?> key : graph.bound()) {
      slotOf(key).filter(slot -> slot.isChosen() && key.getAnnotationType() == null)
          .ifPresentOrElse(this::takeBinding, () -> unused.check(key, errors, warnings));
    }
    findNamed();
    bound.stream().filter(givenBySlot::containsKey).forEach(this::requireDecorator);
    if (!errors.isEmpty()) {
      throw new BindingException(errors);
    }
  }

  /** The slots whose plugin a binding replaces. */
  Set<Slot> bound() {
    return bound;
  }

  /** The plugins that others ask for by name. */
  Map<Key<?>, Plugin> named() {
    return named;
  }

  List<String> warnings() {
    return warnings;
  }

  private void takePlugin(Plugin plugin) {
    Slot slot = plugin.slot();
    if (!slot.factory().isInstance(plugin)) {
      errors.add(plugin.getClass().getName() + " is for " + slot.key() + ", so it must implement "
          + nameOf(slot));
    } else if (slot.isChosen() && givenBySlot.putIfAbsent(slot, plugin) != null) {
      errors.add("plugin(…) was called with two plugins for " + slot.key() + ", "
          + givenBySlot.get(slot).getClass().getName() + " and " + plugin.getClass().getName()
          + ": a node has one; leave the other out");
    }
  }

  /** A plugin may ask for the interface of a slot like for any other object, and then wrap it. */
  private void takeBinding(Slot slot) {
    Key<?> key = Key.get(slot.factory());
    Set<Key<?>> needs = graph.neededBy(graph.source(key).orElseThrow());
    Optional<Plugin> asking = plugins(options.all()).stream()
        .filter(plugin -> graph.neededBy(List.of(plugin)).contains(key)).findFirst();
    if (needs.contains(key)) {
      errors.add("the binding of " + nameOf(slot) + " asks for itself: a decorator gets the"
          + " configured plugin with @Named(Plugins.CONFIGURED)");
    } else if (asking.isPresent()) {
      warnings.add("the binding of " + nameOf(slot) + " does not replace " + slot.key()
          + ", because the plugin " + asking.get().getClass().getName() + " asks for it; to"
          + " replace it, use plugin(…)");
    } else if (needs.stream().anyMatch(UnusedBindings.OF_THE_NODE::contains)) {
      errors.add("the binding of " + nameOf(slot) + " asks for a part of the node, which does not"
          + " exist yet: use the parameters of the plugin's factory method");
    } else {
      bound.add(slot);
    }
  }

  private void requireDecorator(Slot slot) {
    if (!named.containsKey(Key.get(slot.factory(), Names.named(Plugins.CONFIGURED)))) {
      errors.add("the plugin " + givenBySlot.get(slot).getClass().getName() + " would have no"
          + " effect, because a binding of " + nameOf(slot) + " replaces it: remove one of them");
    }
  }

  /** Also a plugin that is not chosen counts, so that one program runs with any configuration. */
  private boolean isNeeded(Key<?> key) {
    return graph.neededByBindings().contains(key)
        || mayAskFor(options.inUse(), key) || mayAskFor(options.all(), key);
  }

  private boolean mayAskFor(List<Plugin> plugins, Key<?> key) {
    Set<Key<?>> needs = graph.neededBy(plugins(plugins));
    return needs.contains(key) || needs.contains(Key.get(Injector.class));
  }

  private void findNamed() {
    Deque<Key<?>> open = new ArrayDeque<>(graph.neededByBindings());
    open.addAll(graph.neededBy(plugins(options.inUse())));
    Set<Key<?>> done = new HashSet<>(graph.bound());
    while (!open.isEmpty()) {
      Key<?> key = open.remove();
      Optional<Slot> slot = slotOf(key);
      if (slot.isPresent() && key.getAnnotation() instanceof Named name && done.add(key)) {
        find(slot.get(), name.value()).ifPresent(plugin -> {
          named.put(key, plugin);
          open.addAll(graph.neededBy(List.of(plugin)));
        });
      }
    }
  }

  private Optional<Plugin> find(Slot slot, String name) {
    if (!name.equals(Plugins.CONFIGURED)) {
      return options.named(slot, name);
    }
    Key<?> key = Key.get(slot.factory(), Names.named(name));
    Optional<Plugin> found = Optional.ofNullable(givenBySlot.get(slot))
        .filter(plugin -> bound.contains(slot)).or(() -> options.configured(slot));
    if (found.isEmpty()) {
      errors.add("@Named(Plugins.CONFIGURED) " + nameOf(slot) + " needs a plugin to wrap: set "
          + slot.key() + " to the name of one on the class path");
    } else if (graph.neededBy(List.of(found.get())).contains(key)) {
      errors.add(found.get().getClass().getName() + " asks for the configured plugin, but is that"
          + " plugin itself: ask for another by its name, with @Named(\"…\"), or set " + slot.key()
          + " to the plugin to wrap and pass the decorator to plugin(…)");
    }
    return found;
  }

  private List<Plugin> plugins(List<Plugin> others) {
    List<Plugin> plugins = new ArrayList<>(given);
    plugins.addAll(others);
    return plugins;
  }

  private static Optional<Slot> slotOf(Key<?> key) {
    return Arrays.stream(Slot.values())
        .filter(slot -> slot.factory() == key.getTypeLiteral().getType()).findFirst();
  }

  private static String nameOf(Slot slot) {
    return "Plugins." + slot.factory().getSimpleName();
  }
}
