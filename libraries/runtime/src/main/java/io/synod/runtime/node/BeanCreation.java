package io.synod.runtime.node;

import java.lang.Thread.State;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Finds the deadlock of a node that starts inside the creation of a bean: the start waits for the
 * state machine, and that waits for a bean, which the container gives out only after the start.
 * Containers have no call that says so, hence the stack traces.
 *
 * @param containers the packages of the containers that the starting thread is in
 */
record BeanCreation(List<String> containers) {
  private static final List<String> KNOWN =
      List.of("org.springframework.beans.factory.", "com.google.inject.internal.");

  static BeanCreation ofThisThread() {
    List<String> callers = classes(Thread.currentThread().getStackTrace()).toList();
    return new BeanCreation(KNOWN.stream()
        .filter(known -> callers.stream().anyMatch(name -> name.startsWith(known))).toList());
  }

  /** Whether {@code machine} waits for the container, or perhaps for another thread that does. */
  boolean blocks(Thread machine) {
    if (containers.isEmpty() || !waits(machine)) {
      return false;
    }
    Map<Thread, StackTraceElement[]> stacks = Thread.getAllStackTraces();
    return !innermost(machine.getStackTrace()).startsWith("io.synod.runtime.") // it is idle
        && stacks.entrySet().stream().anyMatch(each -> waits(each.getKey())
            && containers.stream().anyMatch(innermost(each.getValue())::startsWith));
  }

  private static boolean waits(Thread thread) {
    return thread.getState() == State.WAITING || thread.getState() == State.BLOCKED;
  }

  /** The innermost class that is not of the JDK. */
  private static String innermost(StackTraceElement[] stack) {
    return classes(stack).filter(name -> !name.startsWith("java.") && !name.startsWith("jdk."))
        .findFirst().orElse("");
  }

  private static Stream<String> classes(StackTraceElement[] stack) {
    return Arrays.stream(stack).map(StackTraceElement::getClassName);
  }
}
