package io.synod.codec;

import com.esotericsoftware.kryo.kryo5.KryoException;
import io.synod.api.membership.ChangeOutcome;
import io.synod.api.message.ReconfigMessage.ChangeSignal;
import io.synod.api.message.ReconfigMessage.ConfigurationActive;
import io.synod.api.message.ReconfigMessage.ConfigurationInspected;
import io.synod.api.message.ReconfigMessage.InspectConfiguration;
import io.synod.api.message.ReconfigMessage.InspectMaster;
import io.synod.api.message.ReconfigMessage.MasterInspected;
import io.synod.api.message.ReconfigMessage.Notice;
import io.synod.api.message.ReconfigMessage.PendingChange;
import io.synod.api.message.ReconfigMessage.ReconfigurationProgress;
import io.synod.api.message.ReconfigMessage.RequestReconfiguration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Reads and writes the messages about eras and changes of members. */
final class ReconfigMessages {
  private static final byte NONE = 0;
  private static final byte ACTIVE = 1;
  private static final byte REFUSED = 2;
  private static final byte NOT_LEADER = 3;
  private static final byte INDETERMINATE = 4;
  /** A number and an empty text. */
  private static final int SHORTEST_CHANGE = 2;

  private ReconfigMessages() {}

  static void register(TypeRegistry registry) {
    registry.add(WireIds.CONFIGURATION_ACTIVE, ConfigurationActive.class,
        (out, m) -> {
          out.era(m.era());
          out.configuration(m.configuration());
        },
        in -> new ConfigurationActive(in.era(), in.configuration()));
    registry.add(WireIds.REQUEST_RECONFIGURATION, RequestReconfiguration.class,
        (out, m) -> {
          out.any(m.number());
          out.era(m.expected());
          out.configuration(m.wanted());
        },
        in -> new RequestReconfiguration(in.any(), in.era(), in.configuration()));
    registry.add(WireIds.RECONFIGURATION_PROGRESS, ReconfigurationProgress.class,
        (out, m) -> {
          out.any(m.number());
          out.text(m.step());
          writeOutcome(out, m.outcome());
        },
        in -> new ReconfigurationProgress(in.any(), in.text(), readOutcome(in)));
    registry.add(WireIds.CHANGE_SIGNAL, ChangeSignal.class,
        (out, m) -> {
          out.any(m.number());
          WireEnums.SIGNALS.write(out, m.signal());
        },
        in -> new ChangeSignal(in.any(), WireEnums.SIGNALS.read(in)));
    registry.add(WireIds.NOTICE, Notice.class,
        (out, m) -> {
          out.writeByte(m.withoutVote() ? 1 : 0);
          WireEnums.DISKS.write(out, m.disk());
          out.count(m.changes().size());
          for (PendingChange change : m.changes()) {
            out.any(change.number());
            out.text(change.what());
          }
        },
        in -> new Notice(in.flag(), WireEnums.DISKS.read(in), pending(in)));
    registerMaster(registry);
  }

  private static void registerMaster(TypeRegistry registry) {
    registerInspections(registry);
  }

  private static void registerInspections(TypeRegistry registry) {
    registry.add(WireIds.INSPECT_CONFIGURATION, InspectConfiguration.class,
        (out, m) -> {
          out.any(m.number());
          out.configuration(m.before());
          out.configuration(m.wanted());
        },
        in -> new InspectConfiguration(in.any(), in.configuration(), in.configuration()));
    registry.add(WireIds.CONFIGURATION_INSPECTED, ConfigurationInspected.class,
        (out, m) -> {
          out.any(m.number());
          out.text(m.trouble());
          out.any(m.quorums());
        },
        in -> new ConfigurationInspected(in.any(), in.text(), in.any()));
    registry.add(WireIds.INSPECT_MASTER, InspectMaster.class,
        (out, m) -> {
          out.any(m.number());
          out.ballot(m.registered());
        },
        in -> new InspectMaster(in.any(), in.ballot()));
    registry.add(WireIds.MASTER_INSPECTED, MasterInspected.class,
        (out, m) -> {
          out.any(m.number());
          out.text(m.trouble());
        },
        in -> new MasterInspected(in.any(), in.text()));
  }

  private static List<PendingChange> pending(WireInput in) {
    int count = in.elements(SHORTEST_CHANGE);
    List<PendingChange> changes = new ArrayList<>(count);
    for (int i = 0; i < count; i++) {
      changes.add(new PendingChange(in.any(), in.text()));
    }
    return changes;
  }

  static void writeOutcome(WireOutput out, Optional<ChangeOutcome> outcome) {
    ChangeOutcome known = outcome.orElse(null);
    if (known == null) {
      out.writeByte(NONE);
    } else if (known instanceof ChangeOutcome.Active active) {
      out.writeByte(ACTIVE);
      out.era(active.era());
      out.configuration(active.configuration());
      out.nodes(active.safeToStop());
    } else if (known instanceof ChangeOutcome.Refused refused) {
      out.writeByte(REFUSED);
      out.text(refused.reason());
    } else if (known instanceof ChangeOutcome.NotLeader notLeader) {
      out.writeByte(NOT_LEADER);
      out.optionalNode(notLeader.leader());
    } else if (known instanceof ChangeOutcome.Indeterminate indeterminate) {
      out.writeByte(INDETERMINATE);
      out.text(indeterminate.reason());
    }
  }

  static Optional<ChangeOutcome> readOutcome(WireInput in) {
    byte kind = in.readByte();
    return switch (kind) {
      case NONE -> Optional.empty();
      case ACTIVE -> Optional.of(
          new ChangeOutcome.Active(in.era(), in.configuration(), in.nodes()));
      case REFUSED -> Optional.of(new ChangeOutcome.Refused(in.text()));
      case NOT_LEADER -> Optional.of(new ChangeOutcome.NotLeader(in.optionalNode()));
      case INDETERMINATE -> Optional.of(new ChangeOutcome.Indeterminate(in.text()));
      default -> throw new KryoException("no outcome of a change has the number " + kind);
    };
  }
}
