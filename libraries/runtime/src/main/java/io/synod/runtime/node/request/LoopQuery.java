package io.synod.runtime.node.request;

import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/** A question about the node itself. It fails if the node ends first. */
public final class LoopQuery<T> extends Request {
  private final RequestContext context;
  private final Consumer<LoopQuery<T>> body;
  private final String gone;
  public final CompletableFuture<T> stage = new CompletableFuture<>();

  public LoopQuery(RequestContext context, Consumer<LoopQuery<T>> body, String gone) {
    this.context = context;
    this.body = body;
    this.gone = gone;
  }

  @Override
  public void run() {
    context.waiting().add(this);
    body.accept(this);
  }

  public void answer(T value) {
    context.waiting().remove(this);
    context.completions().add(stage, value);
  }

  public void refuse(Throwable why) {
    context.waiting().remove(this);
    context.completions().fail(stage, why);
  }

  @Override
  void giveUp() {
    context.completions().fail(stage, new IllegalStateException(gone));
  }

  @Override
  public void abandoned() {
    context.failLate(stage, new IllegalStateException(gone));
  }
}
