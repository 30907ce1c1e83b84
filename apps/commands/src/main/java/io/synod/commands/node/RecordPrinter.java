package io.synod.commands.node;

import io.synod.api.model.InstanceId;
import io.synod.api.model.Value;
import io.synod.api.storage.DurableRecord;
import io.synod.api.transport.MessageCodec;
import io.synod.codec.KryoCodec;
import io.synod.security.PlainText;
import io.synod.storage.file.JournalInspector;
import java.io.PrintWriter;
import java.nio.ByteBuffer;
import java.util.List;

/** Prints the damaged places of a journal and, on request, each record on one line. */
final class RecordPrinter implements JournalInspector.Visitor {
  private static final int MAX = 300;

  private final PrintWriter out;
  private final PrintWriter err;
  private final boolean all;
  private final MessageCodec codec = new KryoCodec();

  RecordPrinter(PrintWriter out, PrintWriter err, boolean all) {
    this.out = out;
    this.err = err;
    this.all = all;
  }

  @Override
  public InstanceId needsSnapshot(ByteBuffer first) {
    try {
      return codec.decodeRecord(first).needsSnapshot();
    } catch (MessageCodec.MalformedException e) {
      return InstanceId.NONE; // reported when the record is printed
    }
  }

  @Override
  public void record(JournalInspector.Entry entry, ByteBuffer bytes) {
    if (!all) {
      return;
    }
    String text;
    try {
      text = describe(codec.decodeRecord(bytes));
    } catch (MessageCodec.MalformedException e) {
      text = "cannot be read by this version: " + e.getMessage();
    }
    out.println(entry.position() + " " + entry.file().getFileName() + "+" + entry.offset() + " "
        + entry.length() + "B " + PlainText.line(text));
  }

  @Override
  public void damaged(JournalInspector.Damaged place) {
    damaged(LogCommand.where(place));
  }

  void damaged(String description) {
    out.flush();
    err.println("synod: " + PlainText.line(description));
    err.flush();
  }

  private static String describe(DurableRecord record) {
    if (record instanceof DurableRecord.Voted voted) {
      return "Voted ballot=" + voted.ballot() + " " + range(voted.first(), voted.values());
    } else if (record instanceof DurableRecord.Learned learned) {
      return "Learned " + range(learned.first(), learned.values());
    } else if (record instanceof DurableRecord.PluginRecord stored) {
      // Not the value, which may be a secret of the plugin.
      return "PluginRecord plugin=" + stored.plugin() + " key="
          + stored.key()
          + stored.value().map(value -> " bytes=" + value.length).orElse(" removed");
    }
    String text = record.toString();
    return text.length() <= MAX ? text : text.substring(0, MAX) + "…";
  }

  private static String range(InstanceId first, List<Value> values) {
    long bytes = values.stream().mapToLong(Value::size).sum();
    return "instances=" + first + ".." + first.plus(values.size() - 1L) + " bytes=" + bytes;
  }
}
