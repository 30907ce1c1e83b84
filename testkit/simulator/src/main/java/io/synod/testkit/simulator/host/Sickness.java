package io.synod.testkit.simulator.host;

/** The ways in which a host is unfit although its process runs. */
enum Sickness {
  FULL_DISK("has an almost full disk"),
  FULL_HEAP("has an almost full heap"),
  HANGING_DISK("has a disk that hangs"),
  SLOW_DISK("needs seconds for each fsync"),
  BEHIND("has restarted, and its replicas do not catch up");

  private final String text;

  Sickness(String text) {
    this.text = text;
  }

  /** It lasts for at least that time, unless the host is healed. */
  void strike(SimulatedHost host, long nanos) {
    switch (this) {
      case FULL_DISK -> host.disk().main().fillToReserve();
      case FULL_HEAP -> host.fillHeap();
      case HANGING_DISK -> host.hang(nanos);
      case SLOW_DISK -> host.limp(nanos);
      default -> {
        host.crash();
        host.starve(nanos);
        host.start();
      }
    }
  }

  String at(SimulatedHost host) {
    return host.id() + " " + text;
  }
}
