package io.synod.tools.bench.groups;

import java.util.List;

/** A measurement, as {@code --only} names it, and its usual numbers of groups. */
enum Part {
  throughput, single, failure, copies, drain, idle;

  List<Integer> sizes() {
    return switch (this) {
      case throughput -> List.of(100, 1_000);
      case single -> List.of(1);
      case failure -> List.of(1_000);
      case copies -> List.of(100);
      case drain -> List.of(500);
      case idle -> List.of(100, 1_000, 10_000);
    };
  }
}
