package io.synod.server.resp;

import io.netty.buffer.Unpooled;
import io.synod.server.kv.Reply;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/** Answers COMMAND as Redis 7 does. Cluster clients learn from it where to send a request. */
record CommandCatalog(boolean cluster, boolean resp3) {

  byte[] answer(Words words) {
    String sub = words.count() == 1 ? "" : words.keyword(1);
    List<Command> all = Command.list(cluster);
    if (sub.isEmpty() || sub.equals("INFO") && words.count() == 2) {
      return Reply.array(all.stream().map(this::describe).toList());
    }
    return switch (sub) {
      case "COUNT" -> Reply.integer(all.size());
      case "LIST" -> Reply.array(all.stream().map(CommandCatalog::name).toList());
      case "DOCS" -> map();
      case "INFO" -> Reply.array(words.all().stream().skip(2).map(this::describe).toList());
      default -> Reply.error("ERR unknown subcommand '" + sub + "' of COMMAND");
    };
  }

  private byte[] describe(byte[] name) {
    Command command = Command.find(Unpooled.wrappedBuffer(name), 0, name.length);
    return command == null || !command.exists(cluster) ? Reply.nil() : describe(command);
  }

  /** Name, arity, flags, first key, last key, step, categories, tips, keys, subcommands. */
  private byte[] describe(Command command) {
    int innerKey = KeySlots.ONCE_COMMAND + 1;
    KeySlots.Positions keys = cluster && command.local() == Command.Local.ONCE
        ? new KeySlots.Positions(innerKey, innerKey, 1) : KeySlots.positions(command);
    return Reply.array(List.of(name(command), Reply.integer(command.arity()),
        flags(command.writes() ? "write" : "readonly"),
        Reply.integer(keys.first()), Reply.integer(keys.last()), Reply.integer(keys.step()),
        flags(category(command)), set(tips(command).stream().map(Reply::bulk).toList()),
        set(keySpecifications(command, keys)), set(List.of())));
  }

  private static byte[] name(Command command) {
    return Reply.bulk(command.name().toLowerCase(Locale.ROOT));
  }

  private static String category(Command command) {
    if (command.operation() != null) {
      return command.writes() ? "@write" : "@read";
    }
    return switch (command.local()) {
      case EVAL, EVALSHA, SCRIPT -> "@scripting";
      case MULTI, EXEC, DISCARD, WATCH, UNWATCH -> "@transaction";
      case ONCE -> "@write";
      default -> "@connection";
    };
  }

  /** To which hosts a client sends the command, and how it joins their replies. */
  private static List<String> tips(Command command) {
    String everywhere = "request_policy:all_shards";
    String byKeys = "request_policy:multi_shard";
    return switch (command.name()) {
      case "KEYS" -> List.of(everywhere);
      case "DBSIZE" -> List.of(everywhere, "response_policy:agg_sum");
      case "FLUSHALL", "FLUSHDB", "PING" -> List.of(everywhere, "response_policy:all_succeeded");
      case "SCAN" -> List.of("request_policy:special", "response_policy:special");
      case "MGET" -> List.of(byKeys);
      case "DEL", "UNLINK", "EXISTS" -> List.of(byKeys, "response_policy:agg_sum");
      case "MSET" -> List.of(byKeys, "response_policy:all_succeeded");
      default -> List.of();
    };
  }

  private List<byte[]> keySpecifications(Command command, KeySlots.Positions keys) {
    if (command.runsScript()) {
      return List.of(keysFrom(KeySlots.SCRIPT_KEYS - 1, command, search("keynum",
          Reply.bulk("keynumidx"), Reply.integer(0), Reply.bulk("firstkey"), Reply.integer(1),
          Reply.bulk("keystep"), Reply.integer(1))));
    } else if (keys.equals(KeySlots.Positions.NO_KEY)) {
      return List.of();
    }
    int last = keys.last() < 0 ? keys.last() : keys.last() - keys.first();
    return List.of(keysFrom(keys.first(), command, search("range",
        Reply.bulk("lastkey"), Reply.integer(last), Reply.bulk("keystep"),
        Reply.integer(keys.step()), Reply.bulk("limit"), Reply.integer(0))));
  }

  private byte[] keysFrom(int word, Command command, byte[] search) {
    return map(Reply.bulk("flags"),
        command.writes() ? flags("RW", "access", "update") : flags("RO", "access"),
        Reply.bulk("begin_search"), search("index", Reply.bulk("index"), Reply.integer(word)),
        Reply.bulk("find_keys"), search);
  }

  private byte[] search(String type, byte[]... fields) {
    return map(Reply.bulk("type"), Reply.bulk(type), Reply.bulk("spec"), map(fields));
  }

  private byte[] flags(String... names) {
    return set(Stream.of(names).map(Reply::simple).toList());
  }

  private byte[] set(List<byte[]> parts) {
    return RespArrays.set(parts, resp3);
  }

  private byte[] map(byte[]... keysAndValues) {
    return RespArrays.map(List.of(keysAndValues), resp3);
  }
}
