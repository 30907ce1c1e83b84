package io.synod.codec;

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

/** Reads and writes the messages about eras and changes of members. */
final class ReconfigMessages {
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
          ChangeProgress.write(out, m.step(), m.outcome());
        },
        in -> {
          long number = in.any();
          return ChangeProgress.read(
              in, (step, outcome) -> new ReconfigurationProgress(number, step, outcome));
        });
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
}
