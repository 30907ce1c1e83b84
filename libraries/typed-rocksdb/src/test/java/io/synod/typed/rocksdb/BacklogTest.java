package io.synod.typed.rocksdb;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class BacklogTest {
  private static Backlog backlog(int inLevelZero, int inBase) {
    return backlog(inLevelZero, inBase, 1);
  }

  private static Backlog backlog(int inLevelZero, int inBase, int bytesInLevelZero) {
    return new Backlog(IntStream.range(0, inLevelZero + inBase).mapToObj(i -> new TableFile("" + i,
        i < inLevelZero ? 0 : 4, -i, new byte[1], new byte[1],
        i < inLevelZero ? bytesInLevelZero : 1, new TableFile.Counts(1, 0)))
        .toList(), 4, new FileSizes(1));
  }

  @Test
  void whatDoesNotFitGoesDownInPiecesTheBaseLevelFirst() {
    assertThat(backlog(8, 4).nextPiece(20)).isEmpty();
    assertThat(backlog(40, 100).nextPiece(1_000)).isEmpty();
    assertThat(backlog(40, 100).nextPiece(50).orElseThrow().level()).isEqualTo(5);
    assertThat(backlog(40, 4).nextPiece(50).orElseThrow().inputs())
        .hasSize(8).allMatch(file -> file.sequence() <= -32);
  }

  /** A file of level 0 is as large as the batch that filled its memtable. */
  @Test
  void aPieceOfLargeFilesShrinksUntilItFits() {
    Backlog large = backlog(40, 4, 10);
    assertThat(large.nextPiece(70).orElseThrow().bytes()).as("half is for commands").isEqualTo(34);
    assertThat(large.nextPiece(14).orElseThrow().inputs()).extracting(TableFile::sequence)
        .containsExactly(-39L);
  }
}
