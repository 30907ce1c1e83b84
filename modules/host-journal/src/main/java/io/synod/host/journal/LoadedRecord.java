package io.synod.host.journal;

import io.synod.host.journal.SharedRecord.Kind;

/** A record of an owner in the heap, with its original position. */
record LoadedRecord(long position, Kind kind, byte[] body) {
  static LoadedRecord of(long position, SharedRecord record) {
    byte[] body = new byte[record.body().remaining()];
    record.body().get(0, body);
    return new LoadedRecord(position, record.kind(), body);
  }
}
