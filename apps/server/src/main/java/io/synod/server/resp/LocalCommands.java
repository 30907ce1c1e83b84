package io.synod.server.resp;

import io.netty.buffer.ByteBuf;
import io.synod.api.format.Feature;
import io.synod.api.replication.ReadMode;
import io.synod.security.Accounts;
import io.synod.security.Role;
import io.synod.server.kv.Glob;
import io.synod.server.kv.KvCodec;
import io.synod.server.kv.Operation;
import io.synod.server.kv.Reply;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/** Runs the commands that a connection answers itself. Event loop only. */
final class LocalCommands {
  private static final String NO_PASSWORD = "ERR AUTH called without any password configured:"
      + " set synod.users or synod.resp.password to ask for one";
  /** Clients may write at every node, so each node is a master for them. */
  private static final String ROLE = "master";
  /** The user of {@code synod.resp.password}, as in Redis. */
  private static final String DEFAULT_USER = "default";
  private static final int ONCE_COMMAND = KeySlots.ONCE_COMMAND;
  private static final int MAX_NAME_LENGTH = 256;
  /** Only what redis-benchmark needs: it asks how durable the server is. */
  private static final Map<String, String> PARAMETERS =
      new TreeMap<>(Map.of("save", "", "appendonly", "yes"));

  private final RespSession session;
  private final RespConnection connection;
  private final ShardSenders senders;
  private final RespServer server;
  private final RespConfig config;
  private final boolean cluster;
  private final long id;
  private byte[] clientName = new byte[0];

  LocalCommands(
      RespSession session, RespConnection connection, ShardSenders senders, RespServer server) {
    this.session = session;
    this.connection = connection;
    this.senders = senders;
    this.server = server;
    this.config = server.config();
    this.cluster = server.keyspace().cluster().isPresent();
    this.id = server.nextId();
  }

  /** Whether the command runs at once between MULTI and EXEC, instead of being queued. */
  boolean endsOrNests(Command command) {
    return command.local() == Command.Local.EXEC || command.local() == Command.Local.DISCARD
        || command.local() == Command.Local.MULTI || command.local() == Command.Local.QUIT
        || command.local() == Command.Local.WATCH;
  }

  /** Runs a command; false if it must wait for earlier ones. */
  boolean run(Command.Local command, RespParser parser, ByteBuf in) {
    switch (command) {
      case EXEC -> {
        return session.exec();
      }
      case ONCE -> {
        return once(parser, in);
      }
      case WATCH -> {
        return session.watch(parser, in);
      }
      case READMODE -> {
        return readMode(Words.of(parser, in).keyword(1));
      }
      case MULTI -> session.multi();
      case DISCARD -> session.discard();
      case QUIT -> {
        session.answer(Reply.ok());
        connection.closeWhenAnswered();
      }
      default -> run(command, Words.of(parser, in));
    }
    return true;
  }

  /** Whether it may stand between MULTI and EXEC, as all commands that Redis has may. */
  static boolean canBeQueued(Command.Local command) {
    return command != Command.Local.ONCE && command != Command.Local.READMODE;
  }

  /** Runs a command that can be queued. */
  void run(Command.Local command, Words words) {
    switch (command) {
      case UNWATCH -> {
        session.unwatch();
        session.answer(Reply.ok());
      }
      case ROLE -> role();
      case INFO -> info();
      default -> session.answer(reply(command, words));
    }
  }

  private byte[] reply(Command.Local command, Words words) {
    return switch (command) {
      case PING -> words.count() == 1 ? Reply.simple("PONG") : Reply.bulk(words.bytes(1));
      case ECHO -> Reply.bulk(words.bytes(1));
      case AUTH ->
          auth(words.count() == 2 ? DEFAULT_USER : words.text(1), words.bytes(words.count() - 1));
      case HELLO -> hello(words);
      case SELECT -> select(words.text(1));
      case COMMAND -> new CommandCatalog(cluster, session.usesResp3()).answer(words);
      case CONFIG -> config(words);
      case CLIENT -> client(words);
      case SCRIPT -> server.scripts().manage(words);
      case CLUSTER -> new ClusterCommand(server.keyspace().cluster().orElseThrow(),
          senders.clientMap(), session.usesResp3()).answer(words);
      case READONLY, READWRITE, ASKING -> Reply.ok(); // each copy takes all commands anyway
      default -> throw new IllegalStateException("no answer to " + command);
    };
  }

  private static byte[] select(String database) {
    return database.equals("0") ? Reply.ok() : Reply.error(database.matches("-?[1-9][0-9]{0,9}")
        ? "ERR DB index is out of range: there is database 0 only"
        : "ERR value is not an integer or out of range");
  }

  private byte[] auth(String user, byte[] password) {
    Optional<Accounts> accounts = server.security().accounts();
    if (config.password().length == 0 && accounts.isEmpty()) {
      return Reply.error(NO_PASSWORD);
    }
    Supplier<Optional<Role>> role =
        accounts.map(users -> users.logIn(user, password)).orElse(Optional::empty);
    if (role.get().isPresent()) {
      session.allow(role);
      return Reply.ok();
    }
    if (config.password().length == 0 || !user.equals(DEFAULT_USER)
        || !MessageDigest.isEqual(password, config.password())) {
      return Reply.error("WRONGPASS invalid username-password pair or user is disabled.");
    }
    session.allow(() -> Optional.of(Role.WRITE));
    return Reply.ok();
  }

  /** {@code HELLO [2|3 [AUTH user password] [SETNAME name]]}. */
  private byte[] hello(Words words) {
    String version = words.count() == 1 ? "" : words.text(1);
    if (!List.of("", "2", "3").contains(version)) {
      return Reply.error("NOPROTO unsupported protocol version");
    }
    int i = 2;
    while (i < words.count()) {
      String option = words.keyword(i);
      if (option.equals("AUTH") && i + 2 < words.count()) {
        byte[] answer = auth(words.text(i + 1), words.bytes(i + 2));
        if (answer[0] == '-') {
          return answer;
        }
        i += 3;
      } else if (option.equals("SETNAME") && i + 1 < words.count()) {
        byte[] answer = setName(words.bytes(i + 1));
        if (answer[0] == '-') {
          return answer;
        }
        i += 2;
      } else {
        return Reply.error("ERR Syntax error in HELLO option '" + option + "'");
      }
    }
    if (!session.isAllowed()) {
      return Reply.error("NOAUTH HELLO must be called with the client already authenticated,"
          + " or with the AUTH option");
    }
    if (!version.isEmpty()) {
      session.useResp3(version.equals("3"));
    }
    return greeting(session.usesResp3());
  }

  private byte[] greeting(boolean three) {
    List<byte[]> parts = new ArrayList<>(List.of(
        Reply.bulk("server"), Reply.bulk("synod"), Reply.bulk("version"), Reply.bulk("7.0.0"),
        Reply.bulk("proto"), Reply.integer(three ? 3 : 2), Reply.bulk("id"), Reply.integer(id),
        Reply.bulk("mode"), Reply.bulk(mode()), Reply.bulk("role"), Reply.bulk(ROLE),
        Reply.bulk("modules"), Reply.array(List.of())));
    return RespArrays.map(parts, three);
  }

  private String mode() {
    return cluster ? "cluster" : "standalone";
  }

  private boolean readMode(String name) {
    String current = name.equals("FOLLOWER") ? "LINEARIZABLE" : name; // an old name
    Optional<ReadMode> mode = Arrays.stream(ReadMode.values())
        .filter(one -> one.name().equals(current)).findFirst();
    if (mode.isEmpty()) {
      session.answer(Reply.error("ERR READMODE is linearizable, lease or stale"));
      return true;
    }
    if (!senders.isIdle()) {
      return false;
    }
    senders.readMode(mode.get());
    session.answer(Reply.ok());
    return true;
  }

  private byte[] config(Words words) {
    if (!"GET".equals(words.keyword(1))) {
      return Reply.error("ERR CONFIG GET only: keys are set in the server's configuration file");
    } else if (words.count() < 3) {
      return Reply.error("ERR wrong number of arguments for 'config|get' command");
    }
    List<byte[]> found = new ArrayList<>();
    PARAMETERS.forEach((name, value) -> {
      if (IntStream.range(2, words.count()).anyMatch(i -> matches(words.text(i), name))) {
        found.addAll(List.of(Reply.bulk(name), Reply.bulk(value)));
      }
    });
    return RespArrays.map(found, session.usesResp3());
  }

  private static boolean matches(String pattern, String name) {
    return new Glob(pattern.toLowerCase(Locale.ROOT).getBytes(StandardCharsets.UTF_8))
        .matches(name.getBytes(StandardCharsets.UTF_8));
  }

  private byte[] client(Words words) {
    switch (words.keyword(1)) {
      case "ID" -> {
        return Reply.integer(id);
      }
      case "GETNAME" -> {
        return clientName.length == 0 ? Reply.nil() : Reply.bulk(clientName);
      }
      case "SETNAME" -> {
        return words.count() == 3 ? setName(words.bytes(2))
            : Reply.error("ERR wrong number of arguments for 'client|setname' command");
      }
      case "SETINFO" -> {
        return Reply.ok();
      }
      default -> {
        return Reply.error("ERR unknown subcommand of CLIENT: ID, GETNAME, SETNAME, SETINFO");
      }
    }
  }

  private byte[] setName(byte[] name) {
    if (name.length > MAX_NAME_LENGTH) {
      return Reply.error("ERR a client's name has at most " + MAX_NAME_LENGTH + " bytes");
    }
    clientName = name;
    return Reply.ok();
  }

  /** {@code ONCE client seq command…}. */
  private boolean once(RespParser parser, ByteBuf in) {
    Command inner = Command.find(
        in, parser.offset(ONCE_COMMAND), parser.length(ONCE_COMMAND));
    if (inner == null || inner.operation() == null) {
      session.answer(Reply.error("ERR ONCE takes a command on data"));
      return true;
    }
    if (!inner.takes(parser.count() - ONCE_COMMAND - 1)) {
      session.answer(Reply.error(
          "ERR wrong number of arguments for '" + inner.operation().lower() + "' command"));
      return true;
    }
    if (!session.supports(inner)) {
      session.answer(Reply.error("UNAVAILABLE nothing was done: "
          + Feature.refusal(inner.name(), inner.logFormat())));
      return true;
    }
    byte[] nested = RespSession.encode(inner.operation(), parser, in, ONCE_COMMAND);
    return session.submit(
        KvCodec.encode(Operation.ONCE, parser.bytes(in, 1), parser.bytes(in, 2), nested),
        inner.operation().addsData());
  }

  /** As a Redis master answers: how far the log is applied, and no replicas. */
  private void role() {
    PendingReply reply = session.slot(false);
    answerLater(reply, server.keyspace().applied().thenApply(applied -> Reply.array(List.of(
        Reply.bulk(ROLE), Reply.integer(applied), Reply.array(List.of())))));
  }

  private void answerLater(PendingReply reply, CompletionStage<byte[]> answer) {
    answer.whenComplete((bytes, failure) -> connection.execute(() -> {
      reply.complete(bytes == null ? Reply.error("UNAVAILABLE no status: " + failure) : bytes);
      connection.advance();
    }));
  }

  private void info() {
    PendingReply reply = session.slot(false);
    boolean resp3 = session.usesResp3();
    answerLater(reply,
        server.keyspace().info().thenApply(info -> RespArrays.text(describe(info), resp3)));
  }

  private String describe(Keyspace.Info info) {
    return String.join("\r\n",
        "# Server", "redis_version:7.0.0", "redis_mode:" + mode(), "synod_node:" + info.node(),
        "", "# Clients", "connected_clients:" + server.openConnections(),
        "maxclients:" + config.maxConnections(),
        "", "# Memory", info.memory() + "maxmemory_policy:noeviction",
        "synod_clients_memory:" + server.memory().used(),
        "synod_clients_maxmemory:" + config.maxMemory(),
        "", "# Replication", "role:" + ROLE, info.last());
  }
}
