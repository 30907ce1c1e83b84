package io.synod.testkit.contracts;

import com.google.inject.Binder;
import com.google.inject.ConfigurationException;
import com.google.inject.Key;
import com.google.inject.Module;
import com.google.inject.name.Names;
import com.google.inject.util.Modules;
import io.synod.api.plugin.InstalledPlugins;
import io.synod.api.plugin.Plugin;
import io.synod.api.plugin.Plugins;
import io.synod.api.plugin.Slot;
import io.synod.node.variant.VariantDefaults;
import io.synod.runtime.injection.ApplicationBindings;
import io.synod.runtime.injection.PluginInjector;
import io.synod.runtime.injection.PluginOptions;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.LifecycleMethodExecutionExceptionHandler;
import org.junit.jupiter.api.extension.TestExecutionExceptionHandler;
import org.opentest4j.TestAbortedException;

/**
 * What all contract suites share: the plugin under test gets what it asks for with {@code @Inject},
 * as in a node. Each test has one injector. {@link Plugins#CONFIGURED} is the default plugin of the
 * slot, unless {@link #pluginBindings} binds that name.
 */
@ExtendWith(PluginContract.MissingBinding.class)
public abstract class PluginContract {
  private PluginInjector injector;
  private ConfigurationException missing;

  /** The objects that the plugin asks for, as for {@code NodeBuilder.bindings}; none by default. */
  protected Module pluginBindings() {
    return Modules.EMPTY_MODULE;
  }

  /** Lets Guice make an object, such as a decorator whose constructor has {@code @Inject}. */
  protected final <T> T injectedInstance(Class<T> type) {
    return injector().instance(type);
  }

  /** A test without bindings may have filled the plugin by hand, or may not need what it lacks. */
  final <P extends Plugin> P injected(P plugin) {
    if (pluginBindings() != Modules.EMPTY_MODULE) {
      return injector().inject(plugin);
    }
    try {
      return PluginInjector.isFilled(plugin) ? plugin : injector().inject(plugin);
    } catch (ConfigurationException e) {
      missing = e;
      return plugin;
    }
  }

  private PluginInjector injector() {
    if (injector == null) {
      List<Plugin> installed = InstalledPlugins.find(getClass().getClassLoader()).usable();
      Map<Slot, Plugin> defaults = new EnumMap<>(Slot.class);
      installed.stream()
          .filter(plugin -> plugin.name().equals(VariantDefaults.COMMON.get(plugin.slot())))
          .forEach(plugin -> defaults.put(plugin.slot(), plugin));
      injector = new PluginInjector(
          ApplicationBindings.NONE.module(pluginBindings()).module(binder -> {
            installed.forEach(plugin -> askFor(binder, plugin.slot(), plugin.name()));
            defaults.keySet().forEach(slot -> askFor(binder, slot, Plugins.CONFIGURED));
          }), new PluginOptions(defaults, List.of(), () -> installed), List.of());
    }
    return injector;
  }

  /** The injector offers only names that are asked for, and the plugin is not known yet. */
  private static void askFor(Binder binder, Slot slot, String name) {
    binder.getProvider(Key.get(slot.factory(), Names.named(name)));
  }

  /** Explains the failure of a test whose plugin lacks an object. */
  static final class MissingBinding
      implements TestExecutionExceptionHandler, LifecycleMethodExecutionExceptionHandler {
    @Override
    public void handleTestExecutionException(ExtensionContext context, Throwable failure)
        throws Throwable {
      ConfigurationException missing = ((PluginContract) context.getRequiredTestInstance()).missing;
      throw missing == null || failure instanceof TestAbortedException ? failure
          : new AssertionError("the plugin asks for an object that has no binding: override"
              + " pluginBindings(). " + missing.getMessage(), failure);
    }

    @Override
    public void handleBeforeEachMethodExecutionException(
        ExtensionContext context, Throwable failure) throws Throwable {
      handleTestExecutionException(context, failure);
    }
  }
}
