package io.synod.commands.site;

import com.fasterxml.jackson.databind.JsonNode;
import io.synod.api.membership.Seat;
import io.synod.api.model.Authority;
import io.synod.api.model.Configuration;
import io.synod.api.model.ConsensusMode;
import io.synod.api.model.Incarnation;
import io.synod.api.model.Member;
import io.synod.api.model.NodeId;
import io.synod.api.model.Role;
import io.synod.quorum.Distances;
import java.net.URI;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** The members of a running cluster, as their operator wants them, and what they have measured. */
public record RunningMembers(Configuration configuration, boolean hasMaster, Distances measured) {
  /** Reads the answer of {@code GET /members}. */
  public static RunningMembers of(JsonNode answer) {
    List<Member> members = new ArrayList<>();
    answer.path("members").forEach(each -> members.add(member(each)));
    Configuration plain = new Configuration(members, answer.path("quorum").asText(),
        Optional.ofNullable(answer.path("mode").textValue()).map(ConsensusMode::parse));
    Configuration all = Optional.ofNullable(answer.path("authority").textValue())
        .map(name -> plain.authority(Authority.valueOf(name.toUpperCase(Locale.ROOT))))
        .orElse(plain);
    Distances measured = Distances.NONE;
    for (JsonNode trip : answer.path("roundTrips")) {
      List<String> sites = List.of("from", "to").stream().flatMap(end -> all
          .member(NodeId.of(trip.path(end).asText())).flatMap(Member::site).stream()).toList();
      measured = sites.size() < 2 ? measured : measured.withShorter(sites.get(0), sites.get(1),
          Duration.of(trip.path("micros").asLong(), ChronoUnit.MICROS));
    }
    return new RunningMembers(
        all, answer.path("decidedBy").asText().equals(Authority.MASTER.label()), measured);
  }

  private static Member member(JsonNode fields) {
    Seat seat = new Seat(NodeId.of(fields.path("id").asText()),
        URI.create(fields.path("address").asText()), fields.path("suspended").asBoolean()
            ? Role.ACCEPTOR : Role.valueOf(fields.path("role").asText().toUpperCase(Locale.ROOT)));
    Seat placed = fields.hasNonNull("site") ? seat.in(fields.path("site").asText()) : seat;
    return new Member(seat.id(), Incarnation.FIRST_STORE, placed.acceptor(), seat.role());
  }
}
