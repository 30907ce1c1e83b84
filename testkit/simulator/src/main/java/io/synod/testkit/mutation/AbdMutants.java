package io.synod.testkit.mutation;

import io.synod.abd.AbdSettings;
import io.synod.api.abd.AtomicRegisters;
import io.synod.api.message.AbdMessage.ReadAck;
import io.synod.api.message.AbdMessage.Write;
import io.synod.api.message.AbdMessage.WriteAck;
import io.synod.api.message.Message;
import io.synod.api.storage.DurableRecord.RegisterCopy;
import io.synod.testkit.simulator.ForwardingProcess;
import io.synod.testkit.simulator.NodeProcess;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;

/** Mutants of atomic registers without consensus. */
final class AbdMutants {

  private AbdMutants() {}

  static List<Mutant> all() {
    return List.of(
        new Mutant(
            "no-write-back", "a reader treats every tag as complete and propagates nothing",
            "a read propagates what it found before it answers (A, Y)",
            parts -> parts
                .settings(s -> s.with(AbdSettings.COMPLETION, "announced"))
                .process(MutationPoints.received(AbdMutants::complete))).in("abd"),
        new Mutant(
            "copies-forgotten", "a restarted replica has forgotten its copies",
            "a copy survives a crash",
            parts -> parts.process(
                MutationPoints.recovered(r -> r instanceof RegisterCopy ? null : r))).in("abd"),
        new Mutant(
            "copy-before-force", "a replica acknowledges a copy before it is on disk",
            "a copy is on disk before it is shown",
            parts -> parts.effects(MutationPoints.unforced(WriteAck.class::isInstance))).in("abd"),
        new Mutant(
            "tag-before-force", "a value is sent before its writer has it on disk",
            "a restarted writer never uses an earlier tag again (A: the first unused tag)",
            parts -> parts.effects(MutationPoints.unforced(Write.class::isInstance))).in("abd"),
        new Mutant(
            "single-collect", "a snapshot reads each register only once",
            "a snapshot shows the registers as of one moment (Y)",
            parts -> parts.process(AbdMutants::collectingOnce)).in("abd"),
        new Mutant(
            "writers-never-help", "a node ignores that another asks for help with a snapshot",
            "a snapshot ends also while the registers are written (Y)",
            parts -> parts.process(MutationPoints.received(AbdMutants::unlessHelp))).in("abd"));
  }

  @SuppressWarnings("deprecation") // registers() is deprecated only for users
  private static NodeProcess collectingOnce(NodeProcess process) {
    return new ForwardingProcess(process) {
      @Override
      public void snapshot(List<String> names, Consumer<Map<String, byte[]>> then) {
        Map<String, byte[]> values = new TreeMap<>();
        List<String> missing = new ArrayList<>(names);
        names.forEach(name -> registers().read(name, found -> {
          found.ifPresent(value -> values.put(name, value));
          missing.remove(name);
          if (missing.isEmpty()) {
            then.accept(values);
          }
        }));
      }
    };
  }

  private static Message unlessHelp(Message message) {
    return message instanceof Write write
        && write.name().length() > AtomicRegisters.MAX_NAME_LENGTH ? null : message;
  }

  private static Message complete(Message message) {
    return message instanceof ReadAck ack
        ? new ReadAck(ack.request(), ack.tag(), ack.value(), ack.tag()) : message;
  }
}
