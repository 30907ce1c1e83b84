package io.synod.server.resp;

import io.netty.buffer.ByteBuf;
import io.synod.admin.http.PortSecurity;
import io.synod.api.format.Feature;
import io.synod.replication.limits.ReplicationSettings;
import io.synod.security.ClientCertificate;
import io.synod.security.Role;
import io.synod.server.ServerSettings;
import io.synod.server.kv.KvCodec;
import io.synod.server.kv.Operation;
import io.synod.server.kv.Reply;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Handles the requests of one connection: passes commands on data to the {@link ShardSenders} in
 * their order, keeps commands between MULTI and EXEC, and answers the others itself. Event loop
 * only.
 */
final class RespSession {
  private static final int SHOWN = 128;
  private static final String NO_KEY = "ERR this command needs a key, which chooses its shard";

  private final RespConnection connection;
  private final ShardSenders senders;
  private final RespServer server;
  private final RespConfig config;
  /** Present at a host. */
  private final Optional<KeylessCommands> keyless;
  private final LocalCommands locals;
  private final LockScripts scripts;
  private final PortSecurity security;
  /** Null outside of MULTI. */
  private Transaction queued;
  private Optional<TransactionReply> executed = Optional.empty();
  private WatchedKeys watched = new WatchedKeys();
  /**
   * The role of the client at each moment; empty if it has not identified itself, or if its account
   * was deleted or has another password.
   */
  private Supplier<Optional<Role>> user;
  private Optional<ClientCertificate> certificate = Optional.empty();
  private boolean resp3;
  private long now;
  /** The slot of the current request, and its sender; null at a host if it has no key. */
  private int slot;
  private BatchSender sender;

  RespSession(RespConnection connection, ShardSenders senders, RespServer server) {
    this.connection = connection;
    this.senders = senders;
    this.server = server;
    this.config = server.config();
    this.keyless =
        server.keyspace().cluster().map(shards -> new KeylessCommands(this, senders, shards));
    this.scripts = server.scripts();
    this.security = server.security();
    this.locals = new LocalCommands(this, connection, senders, server);
    this.user = () ->
        server.isGuarded(connection.usesTls()) ? Optional.empty() : Optional.of(Role.WRITE);
  }

  /** Sets the arrival time of the following requests. */
  void arrived(long nanos) {
    now = nanos;
  }

  /** Handles one request; false if it must wait for earlier ones. */
  boolean handle(RespParser parser, ByteBuf in) {
    Command command = Command.find(in, parser.offset(0), parser.length(0));
    String error =
        error(command != null && command.exists(keyless.isPresent()) ? command : null, parser, in);
    if (error != null && queued != null && command != null
        && command.local() == Command.Local.EXEC) {
      abort("of: " + error.replaceFirst("^ERR ", ""));
      return true;
    }
    if (error != null) {
      refuse(error);
      return true;
    }
    return route(command, parser, in);
  }

  /** Finds the replica for the keys of a request, and runs it there or redirects the client. */
  private boolean route(Command command, RespParser parser, ByteBuf in) {
    boolean ends = command.local() == Command.Local.EXEC && queued != null && !queued.hasFailed();
    slot = server.keyspace().slot(command, parser, in);
    slot = ends ? KeySlots.common(slot, KeySlots.common(queued.slot(), watched.slot())) : slot;
    sender = null;
    String error = slot == KeySlots.SEVERAL
        ? "CROSSSLOT Keys in request don't hash to the same slot" : null;
    if (slot >= 0) {
      int shard = server.keyspace().shard(slot);
      Keyspace.Route route = senders.route(shard);
      if (route instanceof Keyspace.Here here) {
        sender = senders.of(shard, here.service());
      } else if (mayWait(((Keyspace.Refused) route).patienceNanos())) {
        return false;
      } else {
        error = ((Keyspace.Refused) route).error().apply(slot);
      }
    }
    if (error == null) {
      return run(command, parser, in);
    } else if (ends) {
      endTransaction();
    }
    refuse(error);
    return true;
  }

  /** Whether the current request has arrived less than this time ago. */
  boolean mayWait(long nanos) {
    return System.nanoTime() - now < nanos;
  }

  /** Whether the log of the current request can have this command. */
  boolean supports(Command command) {
    return sender == null || sender.service().supports(command.logFormat());
  }

  private boolean run(Command command, RespParser parser, ByteBuf in) {
    if (!supports(command)) {
      return waitForFormat(command);
    }
    if (sender == null && command.operation() != null) {
      return withoutKey(command, parser, in);
    }
    if (command.runsScript()) {
      return script(command, parser, in);
    }
    if (queued != null && !locals.endsOrNests(command)) {
      queue(command, parser, in);
      return true;
    }
    return command.operation() != null ? data(command.operation(), parser, in)
        : locals.run(command.local(), parser, in);
  }

  private boolean withoutKey(Command command, RespParser parser, ByteBuf in) {
    if (queued == null) {
      return keyless.orElseThrow().run(command.operation(), parser, in);
    }
    refuse("ERR " + command.name() + " is not allowed in MULTI: it has no key, and a transaction"
        + " has one slot");
    return true;
  }

  private String error(Command command, RespParser parser, ByteBuf in) {
    if (command == null) {
      return "ERR unknown command '" + shown(parser, in, 0) + "', with args beginning with: "
          + (parser.count() > 1 ? "'" + shown(parser, in, 1) + "' " : "");
    }
    if (!command.takes(parser.count() - 1)) {
      return "ERR wrong number of arguments for '"
          + command.name().toLowerCase(Locale.ROOT) + "' command";
    }
    boolean open = command.local() == Command.Local.AUTH || command.local() == Command.Local.HELLO
        || command.local() == Command.Local.QUIT;
    Optional<Role> role = user.get();
    if (role.isEmpty()) {
      return open ? null : "NOAUTH Authentication required."
          + certificate.map(own -> " Also, " + own.refusal()).orElse("");
    }
    Role needed = writes(command, parser, in) ? Role.WRITE : Role.READ;
    return role.get().includes(needed) ? null
        : "NOPERM this user has the role " + role.get().label()
        + ", but '" + command.name().toLowerCase(Locale.ROOT) + "' needs the role "
        + needed.label();
  }

  /** Whether the request changes what other users see. The role may have changed since MULTI. */
  private boolean writes(Command command, RespParser parser, ByteBuf in) {
    if (command.local() == Command.Local.EXEC) {
      return queued != null && queued.needsWriter();
    }
    return command.local() == Command.Local.SCRIPT ? LockScripts.changes(Words.of(parser, in))
        : command.writes();
  }

  /** Answers with an error, which also makes an open transaction fail. */
  private void refuse(String error) {
    if (queued != null) {
      queued.fail();
    }
    answer(Reply.error(error));
  }

  private static String shown(RespParser parser, ByteBuf in, int index) {
    int length = Math.min(parser.length(index), SHOWN);
    return in.toString(parser.offset(index), length, StandardCharsets.ISO_8859_1);
  }

  private boolean data(Operation operation, RespParser parser, ByteBuf in) {
    long size = encodedSize(parser, 0);
    if (!fits(size)) {
      return true;
    }
    if (waitsForStatus()) {
      return false;
    }
    boolean writes = operation.writes();
    Optional<String> refusal = refusal(operation.addsData());
    if (refusal.isPresent()) {
      answer(Reply.error(refusal.get()));
      return true;
    }
    // Behind a write, KEYS would go through the log, and keep all replicas busy.
    if (!senders.accepts(sender, size, writes) || operation == Operation.KEYS && !sender.isIdle()) {
      return false;
    }
    senders.add(sender, encode(operation, parser, in, 0), writes, slot(writes));
    return true;
  }

  /** Whether a command of this size may go to a node; otherwise answers an error. */
  boolean fits(long size) {
    if (size > config.maxCommand()) {
      tooLarge(size);
    }
    return size <= config.maxCommand();
  }

  /** Before a request is refused because the node has no data, the node is asked again. */
  private boolean waitsForStatus() {
    boolean waits = sender != null && sender.service().mayHaveJoinedBefore(now)
        && mayWait(config.timeoutNanos());
    if (waits) {
      sender.service().update()
          .whenComplete((status, failure) -> connection.execute(connection::advance));
    }
    return waits;
  }

  /** The error for a command on data, if there is one; {@code adds} if it may add data. */
  private Optional<String> refusal(boolean adds) {
    Optional<String> refusal = sender == null ? Optional.of(NO_KEY) : sender.service().refusal();
    return refusal.isPresent() || !adds ? refusal
        : server.fullHeap().map(why -> "OOM nothing was done: " + why);
  }

  /** Sends a command of several parts through the log; false if it must wait. */
  boolean submit(byte[] command, boolean adds) {
    return !waitsForStatus() && submit(command, true, adds, reply -> { });
  }

  private boolean submit(
      byte[] command, boolean writes, boolean adds, Consumer<PendingReply> prepare) {
    Optional<String> refusal = refusal(adds);
    if (command.length > config.maxCommand()) {
      tooLarge(command.length);
    } else if (refusal.isPresent()) {
      answer(Reply.error(refusal.get()));
    } else if (senders.accepts(sender, command.length, writes)) {
      PendingReply reply = slot(writes);
      prepare.accept(reply);
      senders.add(sender, command, writes, reply);
    } else {
      return false;
    }
    return true;
  }

  /** Creates the reply for the request that was just read. */
  PendingReply slot(boolean writes) {
    PendingReply reply = new PendingReply(writes, resp3, keyless.isPresent(), now);
    if (sender != null) {
      reply.waitsFor(sender.service());
    }
    connection.add(reply);
    return reply;
  }

  /** Answers a request at once. */
  void answer(byte[] reply) {
    PendingReply pendingReply = slot(false);
    pendingReply.complete(reply);
    connection.hold(pendingReply, reply.length);
  }

  /** A request above the port's limit was skipped. */
  void tooLarge() {
    refuse("ERR request too large: the limit is " + config.maxRequest()
        + " bytes (" + ServerSettings.RESP_MAX_REQUEST.key() + "); nothing was done");
  }

  private void tooLarge(long size) {
    refuse("ERR request too large: " + size + " bytes, the limit is "
        + config.maxCommand() + " (" + ReplicationSettings.MAX_COMMAND.key()
        + "); nothing was done");
  }

  private static long encodedSize(RespParser parser, int name) {
    long size = 1L + KvCodec.varintSize(parser.count() - name - 1);
    for (int i = name + 1; i < parser.count(); i++) {
      size += KvCodec.varintSize(parser.length(i)) + parser.length(i);
    }
    return size;
  }

  /** Encodes the command whose name is the argument {@code name}, with the arguments after it. */
  static byte[] encode(Operation operation, RespParser parser, ByteBuf in, int name) {
    byte[] encoded = new byte[Math.toIntExact(encodedSize(parser, name))];
    int at = KvCodec.start(encoded, operation, parser.count() - name - 1);
    for (int i = name + 1; i < parser.count(); i++) {
      at = KvCodec.putVarint(encoded, at, parser.length(i));
      in.getBytes(parser.offset(i), encoded, at, parser.length(i));
      at += parser.length(i);
    }
    return encoded;
  }

  /**
   * A command that needs a higher level is refused. In a new cluster it waits, because the leader
   * raises the level soon.
   */
  private boolean waitForFormat(Command command) {
    if (sender.service().isNew() && mayWait(config.timeoutNanos())) {
      return false;
    }
    refuse("UNAVAILABLE nothing was done: "
        + Feature.refusal(command.name(), command.logFormat()));
    return true;
  }

  private boolean script(Command command, RespParser parser, ByteBuf in) {
    byte[] call;
    try {
      call = scripts.encode(command.local() == Command.Local.EVALSHA, parser, in);
    } catch (LockScripts.RefusedException e) {
      refuse(e.getMessage());
      return true;
    }
    if (queued == null) {
      return submit(call, false);
    }
    if (sender == null) {
      refuse(NO_KEY);
    } else if (fitsQueue(call.length)) {
      queue(() -> queued.add(call, true, false));
    }
    return true;
  }

  private void queue(Command command, RespParser parser, ByteBuf in) {
    if (command.operation() != null) {
      if (fitsQueue(encodedSize(parser, 0))) {
        byte[] encoded = encode(command.operation(), parser, in, 0);
        queue(() -> queued.add(encoded, command.writes(), command.operation().addsData()));
      }
      return;
    }
    Words words = Words.of(parser, in);
    if (!LocalCommands.canBeQueued(command.local())) {
      refuse("ERR " + command.name() + " is not allowed in MULTI");
    } else if (fitsQueue(words.memory())) {
      queue(() -> queued.add(command.local(), words, writes(command, parser, in)));
    }
  }

  private void queue(Runnable addition) {
    long before = queued.bytes();
    addition.run();
    queued.uses(slot);
    connection.hold(queued.bytes() - before);
    answer(Reply.queued());
  }

  /** Whether a command of this size fits into the transaction; otherwise answers an error. */
  private boolean fitsQueue(long size) {
    long all = queued.bytesWith(size);
    if (all > config.maxRequest()) {
      tooLarge();
    } else if (all > config.maxCommand()) {
      tooLarge(all);
    } else {
      return true;
    }
    return false;
  }

  /** Reads the versions of keys, which EXEC compares; false if this must wait. */
  boolean watch(RespParser parser, ByteBuf in) {
    if (queued != null) {
      answer(Reply.error("ERR WATCH inside MULTI is not allowed"));
      return true;
    }
    List<byte[]> keys = new ArrayList<>();
    for (int i = 1; i < parser.count(); i++) {
      keys.add(parser.bytes(in, i));
    }
    WatchedKeys target = watched;
    long before = target.bytes();
    byte[] command = KvCodec.encode(Operation.VERSIONS, keys.toArray(new byte[0][]));
    if (waitsForStatus()
        || !submit(command, false, false,
            reply -> reply.read(answer -> target.read(keys, answer)))) {
      return false;
    }
    target.expect(keys, slot);
    connection.hold(target.bytes() - before);
    return true;
  }

  /** Forgets the keys of WATCH. */
  void unwatch() {
    connection.hold(-watched.bytes());
    watched = new WatchedKeys();
  }

  void multi() {
    if (queued != null) {
      answer(Reply.error("ERR MULTI calls can not be nested"));
      return;
    }
    queued = new Transaction();
    connection.hold(queued.bytes());
    answer(Reply.ok());
  }

  /** Runs the queued commands; false if this must wait. */
  boolean exec() {
    if (queued == null) {
      answer(Reply.error("ERR EXEC without MULTI"));
    } else if (queued.hasFailed()) {
      abort("of previous errors.");
    } else if (sender == null) { // at a host, and all its commands are of the connection
      PendingReply reply = slot(false);
      expectReply(queued, reply);
      endTransaction();
      reply.complete(Reply.array(List.of()));
    } else if (waitsForStatus() || !watched.isEmpty() && !senders.isIdle()
        || !senders.accepts(sender, queued.bytes(), queued.writes())) {
      return false;
    } else if (!watched.isComplete()) {
      abort("WATCH has failed.");
    } else {
      Transaction ended = queued;
      byte[] command = watched.isEmpty() ? ended.encode() : watched.guard(ended.encode());
      endTransaction();
      return submit(command, ended.writes(), ended.adds(), reply -> expectReply(ended, reply));
    }
    return true;
  }

  private void expectReply(Transaction ended, PendingReply reply) {
    executed = ended.reply(connection);
    executed.ifPresent(whole -> reply.read(whole::begin));
  }

  /** Whether the reply to EXEC lacks elements. Later requests must wait for them. */
  boolean isExecuting() {
    return executed.isPresent() && !executed.get().isComplete();
  }

  /** Adds the next element to the reply to EXEC; false if this must wait. */
  boolean executeNext() {
    return executed.orElseThrow().next(this::answer, locals::run);
  }

  /** The connection is closed: releases the memory of its transactions. */
  void close() {
    endTransaction();
    executed.ifPresent(TransactionReply::end);
  }

  private void abort(String reason) {
    endTransaction();
    answer(Reply.error("EXECABORT Transaction discarded because " + reason));
  }

  void discard() {
    if (queued == null) {
      answer(Reply.error("ERR DISCARD without MULTI"));
      return;
    }
    endTransaction();
    answer(Reply.ok());
  }

  /** Drops the commands that were queued after MULTI, and forgets the keys of WATCH. */
  private void endTransaction() {
    unwatch();
    if (queued != null) {
      connection.hold(-queued.bytes());
      queued = null;
    }
  }

  /** The client has shown a certificate. While that gives no role, it is as if it had none. */
  void identify(ClientCertificate shown) {
    Supplier<Optional<Role>> without = user;
    user = () -> security.roleOf(shown).or(without);
    certificate = Optional.of(shown);
  }

  /** The client has identified itself as a user with this role, which may change. */
  void allow(Supplier<Optional<Role>> role) {
    user = role;
    certificate = Optional.empty();
  }

  boolean isAllowed() {
    return user.get().isPresent();
  }

  /** Chooses RESP2 or RESP3 for the following replies. */
  void useResp3(boolean three) {
    resp3 = three;
  }

  boolean usesResp3() {
    return resp3;
  }
}
