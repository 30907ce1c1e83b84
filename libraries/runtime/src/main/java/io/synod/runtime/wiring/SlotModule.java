package io.synod.runtime.wiring;

import com.google.inject.Binder;
import com.google.inject.BindingAnnotation;
import com.google.inject.Module;
import com.google.inject.Provider;
import io.synod.api.plugin.Plugin;
import io.synod.api.plugin.Slot;
import io.synod.runtime.config.NodeConfig;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;

/** The Guice module of one slot: binds the factory interface of the slot to its plugin. */
record SlotModule<P extends Plugin>(Class<P> factory, Plugin plugin) implements Module {
  /** Marks what the node is built from. The key without this mark belongs to the application. */
  @BindingAnnotation
  @Retention(RetentionPolicy.RUNTIME)
  @interface InUse {}

  static Module of(NodeConfig config, Slot slot) {
    return new SlotModule<>(slot.factory(), config.modules().get(slot));
  }

  @Override
  public void configure(Binder binder) {
    Provider<P> provider = () -> factory.cast(plugin); // toInstance would inject it a second time
    binder.bind(factory).annotatedWith(InUse.class).toProvider(provider);
  }
}
