package io.synod.typed;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.synod.typed.codec.Internals;
import java.io.IOException;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A type argument counts only if values of that type are written. */
class StoredArgumentsTest {
  private static final Types<Registry> TYPES = Types.of(1, Registry.class).add(2, Key.class)
      .add(3, Register.class).add(4, Keys.class).add(5, Tagged.class).add(6, Outer.class)
      .add(7, Maybe.class).add(8, Some.class).add(9, Many.class).add(10, Bounded.class);

  enum Colour { RED }

  record Key<T>(String name) {}

  record Registry(List<Key<HashMap<String, Long>>> keys) {}

  record Register(Key<HashMap<String, Long>> key)
      implements Command<Registry, Key<HashSet<String>>> {
    @Override
    public Key<HashSet<String>> apply(Registry registry, Context context) {
      registry.keys.add(key);
      return new Key<>(key.name);
    }
  }

  record Keys() implements Query<Registry, List<Key<HashMap<String, Long>>>> {
    @Override
    public List<Key<HashMap<String, Long>>> answer(Registry registry, Context context) {
      return registry.keys;
    }
  }

  record Tagged<T, V>(Key<T> key, V value) {}

  record Chain<T>(Optional<Chain<T>> next, Map<String, List<Key<T>>> keys) {}

  interface Id<T> {}

  record Named<T, V>(V name) implements Id<T> {}

  record Ref<T>(Id<T> id) {}

  static final class Token<T> {}

  record Held<T>(Token<T> token) {}

  sealed interface Pet {}

  record Cat() implements Pet {}

  record Unstored(Tagged<HashMap<String, Long>, String> tagged, Chain<EnumSet<Colour>> chain,
      Ref<HashSet<String>> ref, Held<HashSet<String>> held, Key<List<String>[]> array,
      Map<String, Optional<Key<? extends HashSet<String>>>> deep, Key<Pet> pet) {}

  /** Has its number before the records that store its parameter. */
  record Outer<T>(Maybe<T> maybe) {}

  record Maybe<T>(Option<T> option) {}

  interface Option<T> {}

  interface Present<T> extends Option<T> {}

  record Some<T>(T value) implements Present<T> {}

  record Many<T>(Map<String, List<? extends T>> values) {}

  record Bounded<T, V extends T>(V value) {}

  record InField(Tagged<String, EnumSet<Colour>> field) {}

  record InContainer(Many<EnumSet<Colour>> field) {}

  record InInterface(Outer<EnumSet<Colour>> field) {}

  record InBound(Bounded<EnumSet<Colour>, ?> field) {}

  @Test
  void anArgumentThatIsNotStoredWorksInStatesCommandsAndResults() throws IOException {
    Replica<Registry> saved = new Replica<>(TYPES, new Registry(new ArrayList<>()));
    assertThat(saved.client().submit(new Register(new Key<>("a")))).isEqualTo(new Key<>("a"));

    Replica<Registry> restored = new Replica<>(TYPES, new Registry(new ArrayList<>()));
    restored.restore(saved.snapshot());
    assertThat(restored.client().query(new Keys())).containsExactly(new Key<>("a"));
  }

  @Test
  void anArgumentThatIsNotStoredMayBeAnyTypeAtAnyDepth() {
    Types<Unstored> types = Types.of(1, Unstored.class).add(2, Key.class).add(3, Tagged.class)
        .add(4, Chain.class).add(5, Ref.class).add(6, Named.class).add(7, Held.class)
        .addValue(8, Token.class, token -> new byte[0], bytes -> new Token<>());
    assertThat(Layout.of(types).toString()).contains("Unstored");
    assertThat(Internals.withoutNumbers(types)).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(classes = {InField.class, InContainer.class, InInterface.class, InBound.class})
  void aStoredArgumentThatWouldComeBackAsAnotherClassIsRefused(Class<?> holder) {
    assertThatThrownBy(() -> Layout.of(TYPES.add(20, holder)))
        .hasMessageContainingAll(holder.getSimpleName() + ".field", "EnumSet");
  }
}
