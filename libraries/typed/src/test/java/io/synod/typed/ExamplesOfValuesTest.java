package io.synod.typed;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.api.format.Feature;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/** The examples of docs/values.md. */
class ExamplesOfValuesTest {
  private final Replica<Bank> replica = new Replica<>(
      Types.of(1, Bank.class).add(2, BankAccount.class).add(3, Open.class).add(4, Team.class)
          .add(5, Names.class), new Bank(Map.of(), Map.of())).inFormat(Feature.HIGHEST_LEVEL);

  record BankAccount(List<Long> bookings) {}

  record Bank(Map<String, BankAccount> byNumber, Map<String, BankAccount> byMail) {}

  record Open(String number, String mail) implements Command<Bank, Void> {
    @Override
    public Void apply(Bank bank, Context context) {
      var account = new BankAccount(new ArrayList<>());
      bank.byNumber().put(number, account);
      bank.byMail().put(mail, account);               // a booking in one map shows in the other
      return null;
    }
  }

  record Names(Set<String> team, List<String> wrong, List<String> right) {}

  record Team() implements Command<Bank, Names> {
    @Override
    public Names apply(Bank bank, Context context) {
      Set<String> team = Set.of("ann", "bob");        // as a result, equal at all replicas
      List<String> wrong = List.copyOf(team);         // [ann, bob] at one, [bob, ann] at another
      List<String> right = List.copyOf(new TreeSet<>(team));
      return new Names(team, wrong, right);
    }
  }

  @Test
  void anAccountInTwoMapsIsStillOneAfterARestore() throws IOException {
    replica.client().submit(new Open("7", "ann"));

    replica.restore(replica.snapshot());

    Bank bank = replica.machine().state();
    assertThat(bank.byMail().get("ann")).isSameAs(bank.byNumber().get("7"));
  }

  @Test
  void aSetIsSortedInAResultButAListOfItIsNot() {
    Names names = replica.client().submit(new Team());

    assertThat(names.team()).containsExactly("ann", "bob");
    assertThat(names.right()).containsExactly("ann", "bob");
    assertThat(names.wrong()).containsExactlyElementsOf(List.copyOf(Set.of("ann", "bob")));
  }
}
