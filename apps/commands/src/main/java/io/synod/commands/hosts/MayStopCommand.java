package io.synod.commands.hosts;

import io.synod.commands.client.StopQuestion;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code synod hosts may-stop}: the question before each step of a rolling restart. */
@Command(name = "may-stop", sortOptions = false, mixinStandardHelpOptions = true,
    description = {"Says whether a host may be stopped now, or which groups forbid it.",
        "The exit status is 0 only if it may."},
    footer = {"", "Example: synod hosts may-stop h2 --server 127.0.0.1:8371 --wait 600"})
final class MayStopCommand implements Callable<Integer> {

  @Spec
  private CommandSpec spec;

  @Parameters(paramLabel = "HOST", description = "the name of the host")
  private String name;

  @Option(names = "--trust-unchecked",
      description = "counts unloaded replicas as working before their hosts have checked them")
  private boolean trustsUnchecked;

  @Mixin
  private StopQuestion question;

  @Override
  public Integer call() {
    HostConnection host = HostConnection.of(spec);
    return question.ask(name, trustsUnchecked ? "&trustUnchecked=1" : "", host::client,
        host.printsJson(), host.out());
  }
}
