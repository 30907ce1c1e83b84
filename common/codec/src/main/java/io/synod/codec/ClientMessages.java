package io.synod.codec;

import io.synod.api.log.AppliedCommand;
import io.synod.api.log.Position;
import io.synod.api.message.ClientMessage;
import io.synod.api.message.ClientMessage.ChannelState;
import io.synod.api.message.ClientMessage.CloseChannel;
import io.synod.api.message.ClientMessage.Hosts;
import io.synod.api.message.ClientMessage.InChannel;
import io.synod.api.message.ClientMessage.Join;
import io.synod.api.message.ClientMessage.Joining;
import io.synod.api.message.ClientMessage.LogResult;
import io.synod.api.message.ClientMessage.Members;
import io.synod.api.message.ClientMessage.OpenChannel;
import io.synod.api.message.ClientMessage.OpenSession;
import io.synod.api.message.ClientMessage.Ping;
import io.synod.api.message.ClientMessage.Pong;
import io.synod.api.message.ClientMessage.Query;
import io.synod.api.message.ClientMessage.QueryResult;
import io.synod.api.message.ClientMessage.ReadLog;
import io.synod.api.message.ClientMessage.Refusal;
import io.synod.api.message.ClientMessage.Result;
import io.synod.api.message.ClientMessage.Results;
import io.synod.api.message.ClientMessage.SessionOpened;
import io.synod.api.message.ClientMessage.Stalled;
import io.synod.api.message.ClientMessage.Submit;
import io.synod.api.message.ClientMessage.Working;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Reads and writes the messages between clients and nodes. */
final class ClientMessages {
  private ClientMessages() {}

  static void register(TypeRegistry registry) {
    sessions(registry);
    commands(registry);
    queries(registry);
    log(registry);
    nodes(registry);
    channels(registry);
    joins(registry);
    registry.add(WireIds.REFUSAL, Refusal.class,
        (out, m) -> {
          WireEnums.REFUSALS.write(out, m.kind());
          out.any(m.session());
          out.any(m.about());
          out.text(m.reason());
        },
        in -> new Refusal(WireEnums.REFUSALS.read(in), in.any(), in.any(), in.text()));
  }

  private static void sessions(TypeRegistry registry) {
    registry.add(WireIds.OPEN_SESSION, OpenSession.class,
        (out, m) -> out.any(m.nonce()), in -> new OpenSession(in.any()));
    registry.add(WireIds.SESSION_OPENED, SessionOpened.class,
        (out, m) -> {
          out.any(m.nonce());
          out.any(m.session());
        },
        in -> new SessionOpened(in.any(), in.any()));
    registry.add(WireIds.PING, Ping.class,
        (out, m) -> out.any(m.session()), in -> new Ping(in.any()));
    registry.add(WireIds.PONG, Pong.class, (out, m) -> { }, in -> new Pong());
  }

  private static void nodes(TypeRegistry registry) {
    registry.add(WireIds.MEMBERS, Members.class,
        (out, m) -> {
          out.era(m.era());
          writeTexts(out, m.addresses());
        },
        in -> new Members(in.era(), readTexts(in)));
    registry.add(WireIds.WORKING, Working.class,
        (out, m) -> out.writeBoolean(m.query()), in -> new Working(in.flag()));
    registry.add(WireIds.STALLED, Stalled.class,
        (out, m) -> out.text(m.reason()), in -> new Stalled(in.text()));
  }

  private static void joins(TypeRegistry registry) {
    registry.add(WireIds.JOIN, Join.class,
        (out, m) -> {
          out.text(m.seat());
          out.writeBoolean(m.expected().isPresent());
          m.expected().ifPresent(out::era);
        },
        in -> new Join(in.text(), in.flag() ? Optional.of(in.era()) : Optional.empty()));
    registry.add(WireIds.JOINING, Joining.class,
        (out, m) -> ChangeProgress.write(out, m.step(), m.outcome()),
        in -> ChangeProgress.read(in, Joining::new));
  }

  private static void channels(TypeRegistry registry) {
    registry.add(WireIds.HOSTS, Hosts.class,
        (out, m) -> {
          out.text(m.self());
          writeTexts(out, m.others());
        },
        in -> new Hosts(in.text(), readTexts(in)));
    registry.add(WireIds.OPEN_CHANNEL, OpenChannel.class,
        (out, m) -> {
          out.number(m.channel());
          out.text(m.group());
        },
        in -> new OpenChannel(in.number(), in.text()));
    registry.add(WireIds.CLOSE_CHANNEL, CloseChannel.class,
        (out, m) -> out.number(m.channel()), in -> new CloseChannel(in.number()));
    registry.add(WireIds.CHANNEL_STATE, ChannelState.class,
        (out, m) -> {
          out.number(m.channel());
          WireEnums.CHANNELS.write(out, m.kind());
          out.number(m.generation());
          writeTexts(out, m.hosts());
          out.text(m.reason());
        },
        in -> new ChannelState(
            in.number(), WireEnums.CHANNELS.read(in), in.number(), readTexts(in), in.text()));
    registry.add(WireIds.IN_CHANNEL, InChannel.class,
        (out, m) -> {
          out.number(m.channel());
          registry.writeInner(out, m.content());
        },
        in -> new InChannel(
            in.number(), registry.readInner(in, ClientMessage.class, InChannel.class)));
  }

  private static void writeTexts(WireOutput out, List<String> texts) {
    out.count(texts.size());
    texts.forEach(out::text);
  }

  private static List<String> readTexts(WireInput in) {
    return Stream.generate(in::text).limit(in.elements(1)).toList();
  }

  private static void commands(TypeRegistry registry) {
    registry.add(WireIds.SUBMIT, Submit.class,
        (out, m) -> {
          out.any(m.session());
          out.number(m.sequence());
          out.number(m.answered());
          out.blobs(m.commands());
        },
        in -> new Submit(in.any(), in.number(), in.number(), in.blobs()));
    registry.add(WireIds.RESULT, Result.class,
        (out, m) -> {
          out.any(m.session());
          out.number(m.sequence());
          out.outcome(m.outcome());
        },
        in -> new Result(in.any(), in.number(), in.outcome()));
    registry.add(WireIds.RESULTS, Results.class,
        (out, m) -> {
          out.any(m.session());
          out.number(m.sequence());
          out.instance(m.instance());
          out.blobs(m.results());
        },
        in -> new Results(in.any(), in.number(), in.instance(), in.blobs()));
  }

  private static void queries(TypeRegistry registry) {
    registry.add(WireIds.QUERY, Query.class,
        (out, m) -> {
          out.any(m.request());
          WireEnums.READ_MODES.write(out, m.mode());
          out.instance(m.minIndex());
          out.bytes(m.query());
        },
        in -> new Query(in.any(), WireEnums.READ_MODES.read(in), in.instance(), in.bytes()));
    registry.add(WireIds.QUERY_RESULT, QueryResult.class,
        (out, m) -> {
          out.any(m.request());
          out.instance(m.index());
          out.bytes(m.result());
        },
        in -> new QueryResult(in.any(), in.instance(), in.bytes()));
  }

  private static void log(TypeRegistry registry) {
    registry.add(WireIds.READ_LOG, ReadLog.class,
        (out, m) -> {
          out.any(m.request());
          out.text(m.after().cluster());
          writePosition(out, m.after());
          out.count(m.maxBytes());
        },
        in -> new ReadLog(in.any(), readPosition(in, in.text()), in.count()));
    registry.add(WireIds.LOG_RESULT, LogResult.class,
        (out, m) -> {
          out.text(m.next().cluster());
          out.any(m.request());
          out.writeBoolean(m.truncated());
          writePosition(out, m.next());
          out.count(m.commands().size());
          for (AppliedCommand applied : m.commands()) {
            writePosition(out, applied.position());
            out.any(applied.timeMillis());
            out.bytes(applied.command());
            out.blobs(applied.events());
          }
        },
        in -> {
          String cluster = in.text();
          return new LogResult(in.any(), in.flag(), readPosition(in, cluster),
              Stream.generate(() -> new AppliedCommand(
                  readPosition(in, cluster), in.any(), in.bytes(), in.blobs()))
                  .limit(in.elements(Long.BYTES)).toList());
        });
  }

  private static void writePosition(WireOutput out, Position position) {
    out.instance(position.instance());
    out.count(position.index());
    out.writeLong(position.digest());
  }

  private static Position readPosition(WireInput in, String cluster) {
    return new Position(cluster, in.instance(), in.count(), in.readLong());
  }
}
