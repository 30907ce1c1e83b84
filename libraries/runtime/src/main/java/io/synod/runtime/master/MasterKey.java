package io.synod.runtime.master;

import static io.synod.runtime.master.RespClient.text;

import io.synod.api.plugin.Settings;
import io.synod.reconfig.master.MasterSettings;
import io.synod.reconfig.master.MasterValues;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;

/**
 * The Redis commands on the key of one cluster at the master. {@code name} has the state,
 * {@code name:owner} its owner, and {@code name:probe} exists for a moment. All methods block.
 */
public record MasterKey(String name) {
  /** A change of members adds one configuration to the state; most are much smaller than this. */
  private static final int PROBE_BYTES = 4096;
  /** The probe also ends if the node does not get to delete it. */
  private static final String PROBE_MILLIS = "60000";

  public static MasterKey of(Settings settings, String cluster) {
    String key = settings.get(MasterSettings.KEY);
    return new MasterKey(key.isEmpty() ? "synod.master." + cluster : key);
  }

  private byte[] owner() {
    return text(name + ":owner");
  }

  public MasterValues read(RespClient link) throws IOException {
    link.send("MGET", text(name), owner());
    return values(link);
  }

  private static MasterValues values(RespClient link) throws IOException {
    List<byte[]> both = link.array(2).orElseThrow(() -> new IOException("MGET has returned nil"));
    return new MasterValues(both.get(0), both.get(1));
  }

  /** Compare-and-set of both values; returns them as they are afterwards. */
  public MasterValues exchange(RespClient link, MasterValues expected, MasterValues update)
      throws IOException {
    if (expected.equals(update)) {
      return read(link);
    }
    link.send("WATCH", text(name), owner());
    link.send("MGET", text(name), owner());
    link.value();
    MasterValues current = values(link);
    if (!current.equals(expected)) {
      link.send("UNWATCH");
      link.value();
      return current;
    }
    link.send("MULTI");
    link.send("MSET", text(name), update.state(), owner(), update.owner());
    link.send("EXEC");
    link.value();
    link.value();
    return link.array(1).isPresent() ? update : read(link);
  }

  /** Compare-and-set of the state alone, for plugins that know no owner. */
  public byte[] swap(RespClient link, byte[] expected, byte[] update) throws IOException {
    if (!Arrays.equals(expected, update)) {
      if (expected.length == 0) {
        link.send("SETNX", text(name), update);
      } else {
        link.send("CAS", text(name), expected, update);
      }
      if (Arrays.equals(link.value(), text("1"))) {
        return update;
      }
    }
    return read(link).state();
  }

  /** Adds data and removes it: a full master still accepts writes that add nothing. */
  public void testWrite(RespClient link) throws IOException {
    byte[] probe = text(name + ":probe");
    link.send("SET", probe, new byte[PROBE_BYTES], text("PX"), text(PROBE_MILLIS));
    link.send("DEL", probe);
    link.value();
    link.value();
  }
}
