package io.synod.transport.netty;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.util.concurrent.ImmediateEventExecutor;
import io.synod.api.transport.PeerAddress;
import io.synod.transport.netty.Network.Attempt;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class AddressResolverTest {
  private static final InetSocketAddress OLD = new InetSocketAddress("192.0.2.1", 1);
  private static final InetSocketAddress NEW = new InetSocketAddress("192.0.2.2", 1);
  /** A later attempt never spells it so. */
  private static final String NAME = "a-member-of.TEST";

  private static CompletableFuture<List<InetSocketAddress>> resolve(
      AddressResolver resolver, String name, int attempt, InetAddress... caller) {
    CompletableFuture<List<InetSocketAddress>> found = new CompletableFuture<>();
    resolver.resolve(new PeerAddress(name, 1), new Attempt(attempt, Stream.of(caller).findFirst()),
        ImmediateEventExecutor.INSTANCE, (addresses, failure) -> found.complete(addresses));
    return found;
  }

  @Test
  void aSlowNameDelaysNoOtherAndIsAskedOnceAtATime() {
    CompletableFuture<List<InetSocketAddress>> answer = new CompletableFuture<>();
    AtomicInteger questions = new AtomicInteger();
    try (AddressResolver resolver = new AddressResolver("names", name -> {
      questions.incrementAndGet();
      return name.host().equals("slow") ? answer.join() : List.of(NEW);
    })) {
      var slow = List.of(resolve(resolver, "slow", 0), resolve(resolver, "slow", 1));

      assertThat(resolve(resolver, "quick", 0).join()).containsExactly(NEW);
      answer.complete(List.of(OLD));
      assertThat(slow).allMatch(found -> found.join().equals(List.of(OLD)));
      assertThat(questions).hasValue(2);
    }
  }

  @Test
  void aLaterAttemptPassesByACacheThatTellsCapitalsApart() {
    try (AddressResolver resolver =
        new AddressResolver("names", name -> List.of(name.host().equals(NAME) ? OLD : NEW))) {
      assertThat(resolve(resolver, NAME, 0).join()).containsExactly(OLD);
      assertThat(resolve(resolver, NAME, 1).join()).containsExactly(NEW);
    }
  }

  @Test
  void aNameServiceThatTellsCapitalsApartStillWorks() {
    try (AddressResolver resolver = new AddressResolver("names", name -> {
      if (!name.host().equals(NAME)) {
        throw new UnknownHostException(name.host());
      }
      return List.of(OLD);
    })) {
      assertThat(resolve(resolver, NAME, 1).join()).containsExactly(OLD);
    }
  }

  @Test
  void theAddressOfTheCallerTakesTurnsWithThatOfItsName() {
    try (AddressResolver resolver = new AddressResolver("names", name -> List.of(OLD))) {
      assertThat(resolve(resolver, NAME, 1, NEW.getAddress()).join()).containsExactly(NEW, OLD);
      assertThat(resolve(resolver, NAME, 2, NEW.getAddress()).join()).containsExactly(OLD, NEW);
    }
  }

  @Test
  void theAddressOfTheCallerDoesNotReplaceOneInNumbers() {
    try (AddressResolver resolver = new AddressResolver("names")) {
      assertThat(resolve(resolver, "192.0.2.1", 1, NEW.getAddress()).join()).containsExactly(OLD);
    }
  }
}
