package io.synod.server.kv;

import java.util.Arrays;

/** The command SET with its options; one object per call. */
final class SetCommand {
  private final KeyValueStore store;
  private final CommandArguments arguments;
  private boolean onlyNew;
  private boolean onlyOld;
  private boolean answerOld;
  private boolean keepDeadline;
  private byte[] onlyIf;
  private long deadline = KeyValueStore.NEVER;

  private SetCommand(KeyValueStore store, CommandArguments arguments) {
    this.store = store;
    this.arguments = arguments;
  }

  static void run(KeyValueStore store, CommandArguments arguments, Replies out) throws KvError {
    if (arguments.count() == 2) {
      store.set(arguments.key(0), arguments.bytes(1), KeyValueStore.NEVER);
      out.ok();
      return;
    }
    SetCommand command = new SetCommand(store, arguments);
    command.readOptions();
    command.execute(out);
  }

  private void readOptions() throws KvError {
    int i = 2;
    while (i < arguments.count()) {
      i += option(i);
    }
    int conditions = (onlyNew ? 1 : 0) + (onlyOld ? 1 : 0) + (onlyIf != null ? 1 : 0);
    if (conditions > 1 || keepDeadline && deadline != KeyValueStore.NEVER) {
      throw KvError.SYNTAX;
    }
  }

  /** Reads the option at {@code i} and returns its number of arguments. */
  private int option(int i) throws KvError {
    if (arguments.is(i, "NX")) {
      onlyNew = true;
    } else if (arguments.is(i, "XX")) {
      onlyOld = true;
    } else if (arguments.is(i, "GET")) {
      answerOld = true;
    } else if (arguments.is(i, "KEEPTTL")) {
      keepDeadline = true;
    } else {
      return optionWithValue(i);
    }
    return 1;
  }

  private int optionWithValue(int i) throws KvError {
    if (i + 1 == arguments.count()) {
      throw KvError.SYNTAX;
    }
    TimeOption time = TimeOption.at(arguments, i);
    if (arguments.is(i, "IFEQ") && onlyIf == null) {
      onlyIf = arguments.bytes(i + 1);
    } else if (time != null && deadline == KeyValueStore.NEVER) {
      deadline = time.deadline(store, arguments, i + 1);
    } else {
      throw KvError.SYNTAX;
    }
    return 2;
  }

  private void execute(Replies out) throws KvError {
    ByteArrayKey key = arguments.key(0);
    Entry before = store.get(key);
    boolean allowed = !(onlyNew && before != null) && !(onlyOld && before == null)
        && (onlyIf == null || before != null && Arrays.equals(onlyIf, before.value()));
    if (allowed) {
      boolean kept = keepDeadline && before != null;
      store.set(key, arguments.bytes(1), kept ? before.deadline() : deadline);
    }
    if (answerOld) {
      out.value(before);
    } else {
      out.raw(allowed ? Reply.ok() : Reply.nil());
    }
  }
}
