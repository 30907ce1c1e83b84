package io.synod.server.resp;

import io.netty.buffer.ByteBuf;
import io.synod.server.kv.LockScript;
import io.synod.server.kv.Reply;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Recognizes the lock scripts of client libraries, which the server runs without Lua. It compares
 * the SHA-1 of a script without comments, case, quotes and spaces, so that small differences do not
 * matter. Thread-safe.
 */
final class LockScripts {
  private static final Map<String, LockScript> KNOWN = Map.ofEntries(
      // The scripts of Redis' documentation: if the key holds the token, DEL, UNLINK, PEXPIRE or
      // EXPIRE; 0 otherwise, with or without "else". Many libraries use them.
      Map.entry("c0c707c4bec016dafd187acc09028350cd8b3f6d", LockScript.RELEASE),
      Map.entry("8345b63e9cdf43d4b40c02277dd8095639769f07", LockScript.RELEASE),
      Map.entry("6c163ff86925a0bae4af0f3ea7a9c12af32cbd5a", LockScript.RELEASE),
      Map.entry("7445d41930bbef2792d8e9c88ce785b2da1e69e7", LockScript.RELEASE),
      Map.entry("d4477b9f7579af482457f0c2f363525cff4ea1d4", LockScript.EXPIRE_MILLIS),
      Map.entry("ca8fd44eecd1b55d4365b50c0c5f5afc9de90717", LockScript.EXPIRE_MILLIS),
      Map.entry("9d071e3e2e37313935eefcd4507f6faa9172728e", LockScript.EXPIRE_SECONDS),
      Map.entry("abfed99ac0ea25fc8215e20901b0cb53c3fcd28f", LockScript.EXPIRE_SECONDS),
      // redis-py: release, extend (since version 3.3, and before), reacquire
      Map.entry("7207705fe594df3ae9284ac1bb02cb839e6bb6d6", LockScript.RELEASE),
      Map.entry("f450802dd75d333e0f6e746befbe093331bc1869", LockScript.PROLONG),
      Map.entry("9c88fe13df0b37e65edadc538dd26de4f193ce68", LockScript.PROLONG),
      Map.entry("7e5b8b1c8492617cc2e01b1f67de23df28f74ccb", LockScript.EXPIRE_MILLIS),
      // node-redlock: acquire, extend, release
      Map.entry("d4e6fca49c680bb234bf373ae1a42e30a8ff8a08", LockScript.ACQUIRE_ALL),
      Map.entry("04401a2dcbdc523ea08ed84c75cca97e9929a74a", LockScript.EXTEND_ALL),
      Map.entry("12c93ff475b2fa8badc1bcee7255b6a36daa3582", LockScript.RELEASE),
      // Spring Integration, spin lock: obtain, renew, unlock (with UNLINK and with DEL)
      Map.entry("c9d38f9a98551c2143023d2533f0f1d031ed006f", LockScript.OBTAIN),
      Map.entry("5f194d0f0fe0cffeffeffe4f82addee2324a1e7d", LockScript.RENEW_OR_NIL),
      Map.entry("8e34c43c50cba00f3e1a21a0fe90d2c219de9666", LockScript.RELEASE_OR_NIL),
      Map.entry("93bdeaac8bc94975431ca0a422440dd68e4c4423", LockScript.RELEASE_OR_NIL),
      // redsync: unlock
      Map.entry("5f851f2ef1cdcac21aa82b064c9ac022a9a7adb0", LockScript.RELEASE_OR_MISSING));

  private static final String REFUSED = "ERR the server runs only the lock scripts of known client"
      + " libraries, no other Lua (docs/redis.md)";
  private static final int MAX_LENGTH = 4096;
  private static final int MAX_LOADED = 1000;
  private static final int KEYS_AT = 2;

  /** The scripts that clients have sent, by the SHA-1 of their text. */
  private final Map<String, LockScript> loaded = new ConcurrentHashMap<>();

  /** A call that gets an error reply. */
  static final class RefusedException extends Exception {
    private static final long serialVersionUID = 1L;

    RefusedException(String message) {
      super(message, null, false, false);
    }
  }

  /** Converts {@code EVAL script keys key… argument…} or EVALSHA to a command of the log. */
  byte[] encode(boolean bySha, RespParser parser, ByteBuf in) throws RefusedException {
    requireKeys(parser, in);
    byte[] text = parser.bytes(in, 1);
    LockScript script = bySha ? loaded.get(ascii(text).toLowerCase(Locale.ROOT))
        : load(text).orElseThrow(() -> new RefusedException(REFUSED));
    if (script == null) {
      throw new RefusedException("NOSCRIPT No matching script. Please use EVAL.");
    }
    byte[][] parameters = new byte[parser.count() - KEYS_AT][];
    for (int i = 0; i < parameters.length; i++) {
      parameters[i] = parser.bytes(in, KEYS_AT + i);
    }
    return script.encode(parameters);
  }

  private static void requireKeys(RespParser parser, ByteBuf in) throws RefusedException {
    long keys;
    try {
      keys = Long.parseLong(ascii(parser.bytes(in, KEYS_AT)));
    } catch (NumberFormatException e) {
      throw new RefusedException("ERR value is not an integer or out of range");
    }
    if (keys < 0) {
      throw new RefusedException("ERR Number of keys can't be negative");
    } else if (keys > parser.count() - KEYS_AT - 1) {
      throw new RefusedException("ERR Number of keys can't be greater than number of args");
    }
  }

  /** Whether this SCRIPT changes the scripts of all users; LOAD may evict some. */
  static boolean changes(Words words) {
    return List.of("LOAD", "FLUSH").contains(words.keyword(1));
  }

  /** Answers SCRIPT. */
  byte[] manage(Words words) {
    String sub = words.keyword(1);
    int count = words.count();
    switch (sub) {
      case "LOAD" -> {
        return count == KEYS_AT + 1 ? answerLoad(words.bytes(2)) : wrongArity("load");
      }
      case "EXISTS" -> {
        return count > KEYS_AT ? exists(words) : wrongArity("exists");
      }
      case "FLUSH" -> {
        loaded.clear();
        return Reply.ok();
      }
      default -> {
        return Reply.error("ERR unknown subcommand '" + sub + "' of SCRIPT: LOAD, EXISTS, FLUSH");
      }
    }
  }

  private static byte[] wrongArity(String sub) {
    return Reply.error("ERR wrong number of arguments for 'script|" + sub + "' command");
  }

  private byte[] answerLoad(byte[] text) {
    return load(text).isPresent() ? Reply.bulk(sha1(text)) : Reply.error(REFUSED);
  }

  private byte[] exists(Words words) {
    List<byte[]> found = new ArrayList<>();
    for (int i = KEYS_AT; i < words.count(); i++) {
      String sha = ascii(words.bytes(i)).toLowerCase(Locale.ROOT);
      found.add(Reply.integer(loaded.containsKey(sha) ? 1 : 0));
    }
    return Reply.array(found);
  }

  private Optional<LockScript> load(byte[] text) {
    if (text.length > MAX_LENGTH) {
      return Optional.empty();
    }
    LockScript script = KNOWN.get(sha1(normalized(ascii(text)).getBytes(StandardCharsets.UTF_8)));
    if (script != null) {
      if (loaded.size() >= MAX_LOADED) {
        loaded.clear(); // clients send their scripts again
      }
      loaded.put(sha1(text), script);
    }
    return Optional.ofNullable(script);
  }

  private static String normalized(String script) {
    return script.replaceAll("--[^\n]*", " ").toLowerCase(Locale.ROOT).replace('\'', '"')
        .replace(';', ' ').replaceAll("\\s+", " ").replaceAll(" ?([^a-z0-9_ ]) ?", "$1").strip();
  }

  private static String ascii(byte[] text) {
    return new String(text, StandardCharsets.ISO_8859_1);
  }

  static String sha1(byte[] text) {
    try {
      return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-1").digest(text));
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("every JVM has SHA-1", e);
    }
  }
}
