package io.synod.runtime.host;

import io.synod.host.Request;
import io.synod.runtime.node.loop.EventLoop;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;

/** The requests that a host has not answered yet; they fail when it stops. Thread-safe. */
final class OpenRequests {
  private final Set<CompletableFuture<?>> open = ConcurrentHashMap.newKeySet();
  private volatile Optional<String> stopped = Optional.empty();

  <T> CompletionStage<T> add(EventLoop loop, Consumer<Request<T>> body) {
    CompletableFuture<T> stage = new CompletableFuture<>();
    open.add(stage);
    loop.post(() -> body.accept(new Request<T>() {
      @Override
      public void done(T result) {
        open.remove(stage);
        stage.complete(result);
      }

      @Override
      public void failed(RuntimeException why) {
        open.remove(stage);
        stage.completeExceptionally(why);
      }
    }));
    stopped.ifPresent(this::failAll);
    return stage;
  }

  void failAll(String why) {
    stopped = Optional.of(why);
    open.removeIf(stage -> {
      stage.completeExceptionally(new IllegalStateException(why));
      return true;
    });
  }
}
