package io.synod.server.resp;

import io.netty.buffer.ByteBuf;
import io.synod.server.shards.Shards;
import java.nio.charset.StandardCharsets;

/** Finds the keys of a request, and their slot as Redis Cluster defines it. */
final class KeySlots {
  /** In place of a slot: there is no key. */
  static final int NONE = -1;
  /** In place of a slot: the keys have different ones. */
  static final int SEVERAL = -2;
  /** The word at which the command inside ONCE begins. */
  static final int ONCE_COMMAND = 3;
  /** The first key of a script, after the number of keys. */
  static final int SCRIPT_KEYS = 3;
  private static final int POLYNOMIAL = 0x1021;
  private static final char[] CRC16 = table();

  /** Where the keys are, as COMMAND tells it: 0 if there are none, and -1 for the last word. */
  record Positions(int first, int last, int step) {
    static final Positions NO_KEY = new Positions(0, 0, 0);
    static final Positions ONE = new Positions(1, 1, 1);
    static final Positions ALL = new Positions(1, -1, 1);
  }

  private KeySlots() {}

  static Positions positions(Command command) {
    if (command.operation() == null) {
      return command.local() == Command.Local.WATCH ? Positions.ALL : Positions.NO_KEY;
    }
    return switch (command.operation()) {
      case KEYS, SCAN, DBSIZE, FLUSHALL, FLUSHDB, TIME -> Positions.NO_KEY;
      case DEL, UNLINK, EXISTS, MGET -> Positions.ALL;
      case MSET, MSETNX -> new Positions(1, -1, 2);
      case RENAME -> new Positions(1, 2, 1);
      case LEASE -> new Positions(2, 2, 1);
      default -> Positions.ONE;
    };
  }

  /** The slot of the request that the parser has just found, {@link #NONE} or {@link #SEVERAL}. */
  static int of(Command command, RespParser parser, ByteBuf in) {
    if (command.runsScript()) {
      String keys = new String(parser.bytes(in, SCRIPT_KEYS - 1), StandardCharsets.US_ASCII);
      return !keys.matches("[0-9]{1,9}") ? NONE : of(
          new Positions(SCRIPT_KEYS, SCRIPT_KEYS + Integer.parseInt(keys) - 1, 1), 0, parser, in);
    } else if (command.local() == Command.Local.ONCE) {
      Command inner = Command.find(in, parser.offset(ONCE_COMMAND), parser.length(ONCE_COMMAND));
      return inner == null || inner.operation() == null ? NONE
          : of(positions(inner), ONCE_COMMAND, parser, in);
    }
    return of(positions(command), 0, parser, in);
  }

  private static int of(Positions keys, int name, RespParser parser, ByteBuf in) {
    int end = parser.count() - 1;
    int last = keys.last() < 0 ? end : Math.min(end, name + keys.last());
    int slot = NONE;
    for (int i = name + keys.first(); keys.step() > 0 && i <= last; i += keys.step()) {
      slot = common(slot, of(in, parser.offset(i), parser.length(i)));
    }
    return slot;
  }

  /** The slot of the keys of two requests together. */
  static int common(int one, int other) {
    return one == NONE || one == other ? other : other == NONE ? one : SEVERAL;
  }

  /** Of a key. If something stands between its first '{' and the next '}', only that counts. */
  static int of(ByteBuf in, int offset, int length) {
    int end = offset + length;
    int open = length == 0 ? -1 : in.indexOf(offset, end, (byte) '{');
    int close = open < 0 ? -1 : in.indexOf(open, end, (byte) '}');
    boolean tagged = close > open + 1;
    int crc = 0;
    for (int i = tagged ? open + 1 : offset; i < (tagged ? close : end); i++) {
      crc = (crc << Byte.SIZE ^ CRC16[(crc >> Byte.SIZE ^ in.getByte(i)) & 0xff]) & 0xffff;
    }
    return crc % Shards.SLOTS;
  }

  /** For CRC-16/XMODEM. */
  private static char[] table() {
    char[] table = new char[1 << Byte.SIZE];
    for (int i = 0; i < table.length; i++) {
      int crc = i << Byte.SIZE;
      for (int bit = 0; bit < Byte.SIZE; bit++) {
        crc = crc << 1 ^ ((crc & 0x8000) == 0 ? 0 : POLYNOMIAL);
      }
      table[i] = (char) crc;
    }
    return table;
  }
}
