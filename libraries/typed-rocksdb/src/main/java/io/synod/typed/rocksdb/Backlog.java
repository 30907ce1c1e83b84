package io.synod.typed.rocksdb;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * Level 0 and the base level below it, which RocksDB rewrites in one compaction. After writes that
 * were faster than the compactions, that may not fit on the disk. Then they go down in pieces.
 */
record Backlog(List<TableFile> files, int baseLevel, FileSizes sizes) {
  /** A compaction of these files into that level, which writes up to so many bytes. */
  record Piece(List<TableFile> inputs, int level, long bytes) {}

  /** Empty if the backlog is as usual, or fits well into the room. */
  Optional<Piece> nextPiece(long roomBytes) {
    long base = TableFile.bytesOf(in(baseLevel));
    long all = TableFile.bytesOf(in(0)) + base;
    if (all <= 2 * sizes.compaction() || all + 2 * sizes.roomForStep() <= roomBytes) {
      return Optional.empty();
    } else if (base > sizes.compaction() && baseLevel < TableFile.LAST_LEVEL) {
      return in(baseLevel).stream().map(this::down).min(Comparator.comparingLong(Piece::bytes));
    }
    List<TableFile> oldest = in(0).stream().sorted(Comparator.comparingLong(TableFile::sequence))
        .limit(FileSizes.FILES_IN_LEVEL_0).toList();
    // Large batches make large files. Commands need room, too, while the piece is written.
    while (oldest.size() > 1 && TableFile.bytesOf(oldest) + base > roomBytes / 2) {
      oldest = oldest.subList(0, oldest.size() - 1);
    }
    return oldest.isEmpty() ? Optional.empty()
        : Optional.of(new Piece(oldest, baseLevel, TableFile.bytesOf(oldest) + base));
  }

  private Piece down(TableFile file) {
    List<TableFile> below = in(baseLevel + 1).stream()
        .filter(other -> other.overlaps(file.first(), file.last())).toList();
    return new Piece(List.of(file), baseLevel + 1, file.bytes() + TableFile.bytesOf(below));
  }

  private List<TableFile> in(int level) {
    return files.stream().filter(file -> file.level() == level).toList();
  }
}
