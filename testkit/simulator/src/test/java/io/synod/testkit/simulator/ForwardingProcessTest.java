package io.synod.testkit.simulator;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.Method;
import org.junit.jupiter.api.Test;

/** A method that is not forwarded would silently run the default of its interface. */
class ForwardingProcessTest {
  @Test
  void aWrapperInheritsNoMethodFromTheInterface() {
    assertThat(ForwardingProcess.class.getMethods())
        .filteredOn(method -> method.getDeclaringClass().isInterface())
        .extracting(Method::getName).isEmpty();
  }
}
