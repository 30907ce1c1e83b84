package io.synod.reconfig.master;

import io.synod.api.model.Authority;
import io.synod.api.model.Ballot;
import io.synod.api.model.Configuration;
import io.synod.api.model.Era;
import io.synod.api.model.KnownConfigurations;
import io.synod.api.model.NodeId;
import io.synod.api.model.Release;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The state machine of the master. Each command that has an effect results in a state that never
 * existed before. So any node can compute the next state, and write it with compare-and-set on a
 * single value.
 *
 * @param highest the highest ballot that was registered or has decided an era
 * @param eras the last complete era (active), the last decided era, and the configurations from
 *     the complete one on
 */
public record MasterState(Ballot highest, KnownConfigurations eras) {
  private static final int FORMAT = 1;

  /** Era 0 and no ballot. */
  public static MasterState initial(Configuration initial) {
    return new MasterState(Ballot.BOTTOM, KnownConfigurations.initial(initial));
  }

  /** The state after a command; this same object if the command has no effect. */
  public MasterState apply(MasterCommand command) {
    if (command instanceof MasterCommand.Register register) {
      return highest.before(register.ballot())
          ? new MasterState(register.ballot(), eras) : this;
    } else if (command instanceof MasterCommand.Make make) {
      boolean may = make.expected().equals(eras.latestDecided()) && !isClosed()
          && !make.ballot().before(highest)
          && eras.configurations().size() < KnownConfigurations.MAX
          && make.configuration().validationError().isEmpty();
      return may ? decide(make) : this;
    }
    return completed(((MasterCommand.Complete) command).era());
  }

  /**
   * Whether the log is the authority of the last era, so that the master makes no era. Ballots are
   * registered all the same.
   */
  public boolean isClosed() {
    Configuration last = eras.configurations().get(eras.latestDecided());
    return last == null || last.authority().equals(Optional.of(Authority.LOG));
  }

  /** The last era need not be active, because leaders read all eras from the active one on. */
  private MasterState decide(MasterCommand.Make make) {
    Era next = eras.latestDecided().next();
    Map<Era, Configuration> more = new TreeMap<>(eras.configurations());
    more.put(next, make.configuration());
    return new MasterState(make.ballot(), new KnownConfigurations(eras.active(), next, more));
  }

  private MasterState completed(Era era) {
    if (era.compareTo(eras.active()) <= 0 || era.compareTo(eras.latestDecided()) > 0) {
      return this;
    }
    TreeMap<Era, Configuration> left = new TreeMap<>(eras.configurations());
    left.headMap(era).clear();
    return new MasterState(highest, new KnownConfigurations(era, eras.latestDecided(), left));
  }

  /** Equal states have equal bytes. */
  public byte[] encode() {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (DataOutputStream out = new DataOutputStream(bytes)) {
      out.writeByte(FORMAT);
      out.writeLong(highest.n());
      out.writeUTF(highest.proposer().name());
      out.writeInt(highest.k());
      eras.writeTo(out);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return bytes.toByteArray();
  }

  /** Reads what {@link #encode} wrote; refuses anything else with an IllegalArgumentException. */
  public static MasterState decode(byte[] bytes) {
    try (DataInputStream in = new DataInputStream(new ByteArrayInputStream(bytes))) {
      int format = in.readByte();
      if (format != FORMAT) {
        throw new IllegalArgumentException("not the state of a master: "
            + Release.current().cannotRead("it", format, FORMAT));
      }
      Ballot highest = new Ballot(in.readLong(), NodeId.of(in.readUTF()), in.readInt());
      MasterState state = new MasterState(highest, KnownConfigurations.readFrom(in));
      if (in.available() > 0) {
        throw new IllegalArgumentException(in.available() + " bytes too many");
      }
      return state;
    } catch (IOException e) {
      throw new IllegalArgumentException("not the state of a master: " + e.getMessage(), e);
    }
  }
}
