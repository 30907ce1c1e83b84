package io.synod.runtime.injection;

import com.google.inject.Injector;
import com.google.inject.Key;
import com.google.inject.Module;
import com.google.inject.name.Named;
import com.google.inject.spi.Element;
import com.google.inject.spi.Elements;
import com.google.inject.spi.InstanceBinding;
import com.google.inject.spi.ProviderLookup;
import io.synod.api.plugin.Plugin;
import io.synod.api.plugin.Plugins;
import java.util.Collections;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The bindings of an application for many configurations, such as the variants of a host. All share
 * one injector, so singletons are built once. Only what wraps {@link Plugins#CONFIGURED} is made
 * again, in a child injector, when a configuration names another plugin. For one thread at a time.
 */
public final class SharedInjector {
  private final ApplicationBindings application;
  private final List<?> received;
  private final BindingGraph first;
  private final Set<Plugin> injected = Collections.newSetFromMap(new IdentityHashMap<>());
  /** By the plugins that others ask for by name. */
  private final Map<Map<Key<?>, Plugin>, PluginInjector> children = new HashMap<>();
  /** Null before the first configuration. */
  private Injector common;

  /** {@code received} is as for {@link PluginInjector}. */
  public SharedInjector(ApplicationBindings application, List<?> received) {
    this.application = application;
    this.received = received;
    this.first = new BindingGraph(application);
  }

  /** @throws BindingException if a binding would have no effect, or cannot work */
  public PluginInjector of(PluginOptions options) {
    return children.computeIfAbsent(
        new SlotOverrides(first, application.plugins(), options, received).named(), named -> {
          // Guice can use a declaration in one injector only.
          BindingGraph graph = common == null ? first : new BindingGraph(application);
          return new PluginInjector(application, graph, options, received, injected,
              (child, elements) -> create(child, graph, elements));
        });
  }

  private Injector create(PluginInjector child, BindingGraph graph, List<Element> elements) {
    Predicate<Element> wraps =
        element -> graph.neededBy(element).stream().anyMatch(SharedInjector::isConfigured);
    if (common == null) {
      common = child.create(application.parent(), elements.stream().filter(wraps.negate()).toList(),
          key -> !isConfigured(key));
    }
    List<Element> own = elements.stream()
        .filter(wraps.or(element -> element instanceof ProviderLookup<?> lookup
            && lookup.getDelegate() == null))
        .flatMap(this::injectedOnce).toList();
    return child.create(Optional.of(common), own, key -> !common.getBindings().containsKey(key));
  }

  /** Guice would inject a bound object again, and so change the plugin of replicas that run. */
  private Stream<Element> injectedOnce(Element element) {
    return element instanceof InstanceBinding<?> bound
        && bound.getInstance() instanceof Plugin plugin && injected.contains(plugin)
        ? Elements.getElements(provided(bound)).stream() : Stream.of(element);
  }

  private static <T> Module provided(InstanceBinding<T> bound) {
    com.google.inject.Provider<T> same = bound::getInstance;
    return binder -> binder.bind(bound.getKey()).toProvider(same);
  }

  /** Whether that object asks for the configured plugin of its slot. */
  public boolean isDecorator(Plugin plugin) {
    return first.neededBy(List.of(plugin)).stream().anyMatch(SharedInjector::isConfigured);
  }

  private static boolean isConfigured(Key<?> key) {
    return key.getAnnotation() instanceof Named name && name.value().equals(Plugins.CONFIGURED);
  }
}
