package io.synod.host.directory;

import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;

/** The answer of the directory to a query: a value, or in UTF-8 the reason of a refusal. */
public record Verdict(boolean refused, byte[] bytes) {
  static byte[] of(byte[] value) {
    return Wire.encode(new Verdict(false, value), Verdict::writeTo);
  }

  static byte[] refusal(String why) {
    return Wire.encode(new Verdict(true, why.getBytes(StandardCharsets.UTF_8)), Verdict::writeTo);
  }

  public static Verdict decode(byte[] answer) {
    return Wire.decode(answer, in -> new Verdict(in.readBoolean(), Wire.bytes(in)));
  }

  private void writeTo(DataOutputStream out) throws IOException {
    out.writeBoolean(refused);
    Wire.bytes(bytes, out);
  }
}
