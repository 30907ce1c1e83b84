package io.synod.testkit.cluster;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Reserves ports on the loopback interface against all users of this class, in any process. They
 * lie below the range that systems use for outgoing connections. So they stay free until their node
 * starts, also when it starts again.
 *
 * <p>A reservation takes a file descriptor, so a process keeps only the newest {@value #KEPT}. It
 * hands out an older port again only after it has tried all others.
 */
public final class FreePorts {
  public static final String HOST = "127.0.0.1";
  private static final int LOWEST = 12_000;
  private static final int HIGHEST = 32_000;
  private static final int KEPT = 512;
  private static final PortReservations OF_THIS_PROCESS = new PortReservations(shuffled(), KEPT);

  private FreePorts() {}

  private static List<Integer> shuffled() {
    List<Integer> ports = new ArrayList<>(IntStream.range(LOWEST, HIGHEST).boxed().toList());
    Collections.shuffle(ports);
    return ports;
  }

  public static int one() {
    return find(1).get(0);
  }

  /** Different ports for TCP. */
  public static List<Integer> find(int count) {
    return OF_THIS_PROCESS.take(count, PortReservations.Protocol.TCP);
  }

  /** Different ports for UDP. */
  public static List<Integer> forUdp(int count) {
    return OF_THIS_PROCESS.take(count, PortReservations.Protocol.UDP);
  }
}
