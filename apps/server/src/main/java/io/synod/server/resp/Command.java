package io.synod.server.resp;

import io.netty.buffer.ByteBuf;
import io.synod.server.kv.Operation;
import java.util.ArrayList;
import java.util.List;

/**
 * A command of the Redis port: an operation of the key-value machine, or a command of the
 * connection itself.
 *
 * @param operation the operation, or null
 * @param local the connection's command, or null
 */
record Command(String name, Operation operation, Local local) {
  /** The commands that a connection answers itself, or collects for the key-value machine. */
  enum Local {
    PING(0, 1), ECHO(1, 1), HELLO(0, 6), AUTH(1, 2), SELECT(1, 1), COMMAND(0, Integer.MAX_VALUE),
    INFO(0, Integer.MAX_VALUE), CONFIG(1, Integer.MAX_VALUE), CLIENT(1, Integer.MAX_VALUE),
    QUIT(0, 0), READMODE(1, 1), MULTI(0, 0), EXEC(0, 0), DISCARD(0, 0),
    WATCH(1, Integer.MAX_VALUE), UNWATCH(0, 0), EVAL(2, Integer.MAX_VALUE),
    EVALSHA(2, Integer.MAX_VALUE), SCRIPT(1, Integer.MAX_VALUE), ROLE(0, 0),
    ONCE(3, Integer.MAX_VALUE), CLUSTER(1, Integer.MAX_VALUE), READONLY(0, 0), READWRITE(0, 0),
    ASKING(0, 0);

    private final int min;
    private final int max;

    Local(int min, int max) {
      this.min = min;
      this.max = max;
    }
  }

  private static final int SLOTS = 256;
  private static final int PRIME = 31;
  private static final int CASE = 'a' - 'A';
  private static final List<Command> ALL = all();
  private static final Command[] TABLE = table();

  /** The commands of a host, or of a single node. */
  static List<Command> list(boolean cluster) {
    return ALL.stream().filter(command -> command.exists(cluster)).toList();
  }

  /** Whether a host has it, or a single node. */
  boolean exists(boolean cluster) {
    return cluster || local != Local.CLUSTER && local != Local.READONLY && local != Local.READWRITE
        && local != Local.ASKING;
  }

  /** The command with this name, in upper or lower case; null if there is none. */
  static Command find(ByteBuf in, int offset, int length) {
    int hash = 0;
    for (int i = 0; i < length; i++) {
      hash = hash * PRIME + upper(in.getByte(offset + i));
    }
    int slot = hash & SLOTS - 1;
    while (TABLE[slot] != null) {
      if (TABLE[slot].isNamed(in, offset, length)) {
        return TABLE[slot];
      }
      slot = slot + 1 & SLOTS - 1;
    }
    return null;
  }

  private boolean isNamed(ByteBuf in, int offset, int length) {
    if (name.length() != length) {
      return false;
    }
    for (int i = 0; i < length; i++) {
      if (upper(in.getByte(offset + i)) != name.charAt(i)) {
        return false;
      }
    }
    return true;
  }

  private static int upper(byte c) {
    return c >= 'a' && c <= 'z' ? c - CASE : c;
  }

  /** Whether this number of arguments, without the name, is allowed. */
  boolean takes(int arguments) {
    return operation != null ? operation.takes(arguments)
        : arguments >= local.min && arguments <= local.max;
  }

  int arity() {
    if (operation != null) {
      return operation.arity();
    }
    return local.min == local.max ? local.min + 1 : -(local.min + 1);
  }

  boolean writes() {
    return operation != null ? operation.writes()
        : local == Local.EXEC || local == Local.ONCE || runsScript();
  }

  boolean runsScript() {
    return local == Local.EVAL || local == Local.EVALSHA;
  }

  /** The version of the log format that it needs. */
  int logFormat() {
    return operation != null ? operation.logFormat()
        : runsScript() || local == Local.WATCH ? Operation.LOCKSCRIPT.logFormat() : 1;
  }

  private static List<Command> all() {
    List<Command> commands = new ArrayList<>();
    for (Operation operation : Operation.values()) {
      if (operation.kind() == Operation.Kind.READ || operation.kind() == Operation.Kind.WRITE) {
        commands.add(new Command(operation.name(), operation, null));
      }
    }
    for (Local local : Local.values()) {
      commands.add(new Command(local.name(), null, local));
    }
    return List.copyOf(commands);
  }

  private static Command[] table() {
    Command[] table = new Command[SLOTS];
    for (Command command : ALL) {
      int slot = command.name.hashCode() & SLOTS - 1;
      while (table[slot] != null) {
        slot = slot + 1 & SLOTS - 1;
      }
      table[slot] = command;
    }
    return table;
  }
}
