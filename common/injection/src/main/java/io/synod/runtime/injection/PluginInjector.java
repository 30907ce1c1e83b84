package io.synod.runtime.injection;

import com.google.inject.Binder;
import com.google.inject.Guice;
import com.google.inject.Injector;
import com.google.inject.Key;
import com.google.inject.Module;
import com.google.inject.Provider;
import com.google.inject.name.Names;
import com.google.inject.spi.Element;
import com.google.inject.spi.Elements;
import com.google.inject.spi.InjectionPoint;
import com.google.inject.spi.LinkedKeyBinding;
import io.synod.api.plugin.Plugin;
import io.synod.api.plugin.Slot;
import jakarta.inject.Inject;
import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * The injector of one node with the bindings of its application. It makes the plugins that replace
 * configured ones, and gives all plugins what they ask for. It exists before the configuration is
 * checked, because those plugins bring keys and rules of their own. For one thread.
 */
public final class PluginInjector {
  private final BindingGraph graph;
  private final SlotOverrides overrides;
  private final Set<Plugin> injected;
  private final List<Plugin> replacements = new ArrayList<>();
  private final List<Element> needingTheNode;
  private final Injector injector;

  /**
   * Checks the bindings, and makes the plugins of the application.
   *
   * @param received what the node has got from the application in other ways, such as its state
   *     machine; a binding of such an object is no mistake
   * @throws BindingException if a binding would have no effect, or cannot work
   */
  public PluginInjector(ApplicationBindings application, PluginOptions options, List<?> received) {
    this(application, new BindingGraph(application), options, received,
        Collections.newSetFromMap(new IdentityHashMap<>()),
        (own, elements) -> own.create(application.parent(), elements, key -> true));
  }

  /** {@code creation} makes the injector for the declarations that need no node. */
  PluginInjector(ApplicationBindings application, BindingGraph graph, PluginOptions options,
      List<?> received, Set<Plugin> injected,
      BiFunction<PluginInjector, List<Element>, Injector> creation) {
    this.graph = graph;
    this.injected = injected;
    overrides = new SlotOverrides(graph, application.plugins(), options, received);
    Map<Boolean, List<Element>> late = graph.elements().stream()
        .collect(Collectors.partitioningBy(element -> needsTheNode(graph.neededBy(element))));
    needingTheNode = late.get(true);
    injector = creation.apply(this, late.get(false));
    for (Plugin plugin : application.plugins()) {
      if (!needsTheNode(plugin)) {
        inject(plugin);
      }
      if (!overrides.bound().contains(plugin.slot())) {
        replacements.add(plugin);
      }
    }
    for (Slot slot : overrides.bound()) {
      Plugin plugin = injector.getInstance(slot.factory());
      if (plugin == null || plugin.slot() != slot) {
        throw new BindingException(List.of("the binding of Plugins."
            + slot.factory().getSimpleName() + " must give a plugin for " + slot.key()));
      }
      injected.add(plugin);
      replacements.add(plugin);
    }
  }

  /** The plugins of the application: at most one for each slot, and passive acceptors. */
  public List<Plugin> replacements() {
    return List.copyOf(replacements);
  }

  /** One sentence for each binding that probably does not do what its author wants. */
  public List<String> warnings() {
    return List.copyOf(overrides.warnings());
  }

  /** Gives a plugin what it asks for, once. */
  public <P extends Plugin> P inject(P plugin) {
    return inject(injector, plugin);
  }

  private <P extends Plugin> P inject(Injector from, P plugin) {
    if (injected.add(plugin)) {
      from.injectMembers(plugin);
    }
    return plugin;
  }

  /** The object that Guice has for a type. */
  public <T> T instance(Class<T> type) {
    return injector.getInstance(type);
  }

  /**
   * A child injector with the parts of a node.
   *
   * @param plugins get what they ask for first, which may include such parts
   */
  public Injector withNode(Collection<Plugin> plugins, List<Module> parts) {
    List<Module> modules = new ArrayList<>(parts);
    modules.add(Elements.getModule(needingTheNode));
    modules.add(binder -> plugins.stream().filter(injected::add).forEach(binder::requestInjection));
    return injector.createChildInjector(modules);
  }

  /** A child injector for many nodes, and so without the parts of one. */
  public Injector child(Module module) {
    return injector.createChildInjector(module);
  }

  /**
   * Whether a plugin asks for nothing, or a test has given it an object by hand: one of its fields
   * holds an object of a type that it asks for.
   */
  public static boolean isFilled(Plugin plugin) {
    List<?> types = InjectionPoint.forInstanceMethodsAndFields(plugin.getClass()).stream()
        .flatMap(point -> point.getDependencies().stream())
        .map(dependency -> dependency.getKey().getTypeLiteral().getRawType()).toList();
    for (Class<?> type = plugin.getClass(); type != null; type = type.getSuperclass()) {
      for (Field field : type.getDeclaredFields()) {
        if (types.contains(field.getType()) && holdsAnObject(plugin, field)) {
          return true;
        }
      }
    }
    return types.isEmpty();
  }

  /** Whether a plugin asks for another one by its name. Creates no object. */
  public static boolean asksFor(Plugin plugin, Plugin other) {
    return new BindingGraph(ApplicationBindings.NONE).neededBy(List.of(plugin))
        .contains(Key.get(other.slot().factory(), Names.named(other.name())));
  }

  private static boolean holdsAnObject(Plugin plugin, Field field) {
    try {
      return !field.getType().isPrimitive() && !Modifier.isFinal(field.getModifiers())
          && field.trySetAccessible() && field.get(plugin) != null;
    } catch (IllegalAccessException e) {
      return false;
    }
  }

  /** Whether a plugin asks for a part of one node, such as its store. */
  public boolean needsTheNode(Plugin plugin) {
    return needsTheNode(graph.neededBy(List.of(plugin)));
  }

  private static boolean needsTheNode(Set<Key<?>> needs) {
    return !Collections.disjoint(needs, UnusedBindings.OF_THE_NODE);
  }

  /** An injector with these declarations, and the plugins that are {@code offered} by name. */
  Injector create(Optional<Injector> parent, List<Element> elements, Predicate<Key<?>> offered) {
    List<Module> modules =
        List.of(Elements.getModule(elements), binder -> configure(binder, elements, offered));
    return parent.map(above -> above.createChildInjector(modules))
        .orElseGet(() -> Guice.createInjector(modules));
  }

  private void configure(Binder binder, List<Element> elements, Predicate<Key<?>> offered) {
    binder.requireAtInjectOnConstructors();
    binder.requireExactBindingAnnotations();
    binder.disableCircularProxies();
    overrides.named().keySet().stream().filter(offered)
        .forEach(key -> offer(binder, key, overrides.named().get(key)));
    for (Slot slot : overrides.bound()) {
      Key<?> key = Key.get(slot.factory());
      if (graph.source(key).orElseThrow() instanceof LinkedKeyBinding<?> link
          && elements.contains(link) && !graph.isInherited(link.getLinkedKey())
          && graph.source(link.getLinkedKey()).isEmpty()) {
        allowPlainConstructor(binder, link.getLinkedKey().getTypeLiteral().getRawType());
      }
    }
  }

  private <T> void offer(Binder binder, Key<T> key, Plugin plugin) {
    Provider<Injector> own = binder.getProvider(Injector.class);
    @SuppressWarnings("unchecked") // The key has the type of the plugin's slot.
    Provider<T> provider = () -> (T) inject(own.get(), plugin);
    binder.bind(key).toProvider(provider);
  }

  /** Plugins usually have no constructor with {@code @Inject}. */
  @SuppressWarnings("unchecked") // A class has only constructors of its own type.
  private static <T> void allowPlainConstructor(Binder binder, Class<T> type) {
    Constructor<?>[] all = type.getDeclaredConstructors();
    if (Arrays.stream(all).noneMatch(each -> each.isAnnotationPresent(Inject.class)
        || each.isAnnotationPresent(com.google.inject.Inject.class))) {
      Arrays.stream(all).filter(each -> each.getParameterCount() == 0)
          .forEach(plain -> binder.bind(type).toConstructor((Constructor<T>) plain));
    }
  }
}
