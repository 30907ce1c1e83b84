package io.synod.testkit.decorator;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.host.HostContext;
import java.lang.reflect.Array;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** A method that is not forwarded would silently run the default of its interface. */
class ForwardingEnvironmentTest {
  @Test
  void everyMethodIsForwarded() throws ReflectiveOperationException {
    Class<HostContext.Environment> type = HostContext.Environment.class;
    List<Method> called = new ArrayList<>();
    Object inner = Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type},
        (proxy, method, arguments) -> {
          called.add(method);
          return zero(method.getReturnType());
        });
    HostContext.Environment outer = new ForwardingEnvironment(type.cast(inner)) {};

    Method[] all = type.getMethods();
    for (Method method : all) {
      method.invoke(outer,
          Stream.of(method.getParameterTypes()).map(ForwardingEnvironmentTest::zero).toArray());
    }

    assertThat(called).containsExactly(all);
  }

  private static Object zero(Class<?> type) {
    return type == void.class ? null : Array.get(Array.newInstance(type, 1), 0);
  }
}
