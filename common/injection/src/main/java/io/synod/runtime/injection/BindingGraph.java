package io.synod.runtime.injection;

import com.google.inject.Binding;
import com.google.inject.ConfigurationException;
import com.google.inject.ImplementedBy;
import com.google.inject.Injector;
import com.google.inject.Key;
import com.google.inject.MembersInjector;
import com.google.inject.ProvidedBy;
import com.google.inject.Stage;
import com.google.inject.TypeLiteral;
import com.google.inject.spi.Dependency;
import com.google.inject.spi.Element;
import com.google.inject.spi.Elements;
import com.google.inject.spi.HasDependencies;
import com.google.inject.spi.InjectionPoint;
import com.google.inject.spi.InjectionRequest;
import com.google.inject.spi.MembersInjectorLookup;
import com.google.inject.spi.PrivateElements;
import com.google.inject.spi.ProviderLookup;
import com.google.inject.spi.StaticInjectionRequest;
import jakarta.inject.Provider;
import java.lang.reflect.ParameterizedType;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * What an application binds, and who asks for what. Creates no object, so it can answer before
 * there is an injector.
 */
final class BindingGraph {
  private final List<Element> elements;
  private final List<Binding<?>> inherited = new ArrayList<>();
  private final Map<Key<?>, Element> sources = new LinkedHashMap<>();

  BindingGraph(ApplicationBindings application) {
    elements = Elements.getElements(Stage.DEVELOPMENT, application.modules());
    for (Element element : elements) {
      if (element instanceof Binding<?> binding) {
        sources.putIfAbsent(binding.getKey(), binding);
      } else if (element instanceof PrivateElements hidden) {
        hidden.getExposedKeys().forEach(key -> sources.putIfAbsent(key, hidden));
      }
    }
    for (Injector up = application.parent().orElse(null); up != null; up = up.getParent()) {
      inherited.addAll(up.getAllBindings().values());
      up.getBindings().forEach(sources::putIfAbsent);
    }
  }

  /** What the modules of the application have declared. */
  List<Element> elements() {
    return elements;
  }

  /** The keys that the modules or the parent injector bind. */
  Set<Key<?>> bound() {
    return sources.keySet();
  }

  /** The declaration of a key. */
  Optional<Element> source(Key<?> key) {
    return Optional.ofNullable(sources.get(key));
  }

  /** Whether the key is one of the parent injector. */
  boolean isInherited(Key<?> key) {
    return inherited.stream().anyMatch(binding -> binding.getKey().equals(key));
  }

  /** All keys that are needed to inject the fields and methods of these objects. */
  Set<Key<?>> neededBy(Collection<?> objects) {
    return closure(objects.stream().flatMap(each -> ofMembers(TypeLiteral.get(each.getClass()))));
  }

  /** All keys that a declaration needs. */
  Set<Key<?>> neededBy(Element element) {
    return closure(direct(element));
  }

  /** All keys that any declaration needs. */
  Set<Key<?>> neededByBindings() {
    return closure(Stream.concat(elements.stream(), inherited.stream()).flatMap(this::direct));
  }

  private Set<Key<?>> closure(Stream<Key<?>> roots) {
    Set<Key<?>> seen = new LinkedHashSet<>();
    Deque<Key<?>> open = new ArrayDeque<>(roots.toList());
    while (!open.isEmpty()) {
      Key<?> key = open.remove();
      if (seen.add(key)) {
        source(key).map(this::direct).orElseGet(() -> implicit(key)).forEach(open::add);
      }
    }
    return seen;
  }

  private Stream<Key<?>> direct(Element element) {
    if (element instanceof HasDependencies known) {
      return known.getDependencies().stream().map(Dependency::getKey);
    } else if (element instanceof Binding<?> untargeted) {
      return implicit(untargeted.getKey());
    } else if (element instanceof ProviderLookup<?> lookup) {
      return Stream.of(lookup.getKey());
    } else if (element instanceof MembersInjectorLookup<?> lookup) {
      return ofMembers(lookup.getType());
    } else if (element instanceof InjectionRequest<?> request) {
      return keys(request::getInjectionPoints);
    } else if (element instanceof StaticInjectionRequest request) {
      return keys(request::getInjectionPoints);
    } else if (element instanceof PrivateElements hidden) {
      return hidden.getElements().stream().flatMap(this::direct);
    }
    return Stream.empty();
  }

  /** What Guice needs for a key that has no target. */
  private static Stream<Key<?>> implicit(Key<?> key) {
    TypeLiteral<?> type = key.getTypeLiteral();
    Class<?> raw = type.getRawType();
    if (raw.isInterface() && type.getType() instanceof ParameterizedType generic) {
      if (Provider.class.isAssignableFrom(raw)) {
        return Stream.of(key.ofType(generic.getActualTypeArguments()[0]));
      } else if (raw == MembersInjector.class) {
        return ofMembers(TypeLiteral.get(generic.getActualTypeArguments()[0]));
      }
    }
    if (raw.isAnnotationPresent(ImplementedBy.class)) {
      return Stream.of(Key.get(raw.getAnnotation(ImplementedBy.class).value()));
    } else if (raw.isAnnotationPresent(ProvidedBy.class)) {
      return Stream.of(Key.get(raw.getAnnotation(ProvidedBy.class).value()));
    }
    return raw.isInterface() ? Stream.empty()
        : Stream.concat(keys(() -> Set.of(InjectionPoint.forConstructorOf(type))), ofMembers(type));
  }

  private static Stream<Key<?>> ofMembers(TypeLiteral<?> type) {
    return keys(() -> InjectionPoint.forInstanceMethodsAndFields(type));
  }

  private static Stream<Key<?>> keys(Supplier<Set<InjectionPoint>> points) {
    try {
      return Dependency.forInjectionPoints(points.get()).stream().map(Dependency::getKey);
    } catch (ConfigurationException | NoClassDefFoundError e) {
      return Stream.empty(); // Guice reports it if the class is really used
    }
  }
}
