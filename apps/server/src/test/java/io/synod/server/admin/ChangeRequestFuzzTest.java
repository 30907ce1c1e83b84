package io.synod.server.admin;

import io.synod.admin.ChangeRequest;
import io.synod.testkit.fuzz.Fuzz;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class ChangeRequestFuzzTest {
  @Test
  void anyBodyIsAChangeOrIsRefusedAsAnArgument() throws Exception {
    List<byte[]> bodies = new ArrayList<>();
    MembersApiTest.changes().forEach(
        change -> bodies.add(new ChangeRequest(Optional.empty(), change).toJson()));
    new Fuzz(1, bodies).check(5_000, ChangeRequest::parse, IllegalArgumentException.class);
  }
}
