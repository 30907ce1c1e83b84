package io.synod.figures;

import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * Figure 18, summer: a wait-free round-based register built on commodity disks, as in Disk Paxos.
 * One process is enough as long as a majority of the disks works. Line numbers are those of the
 * figure. In production: {@code io.synod.passive.PassiveAcceptorProxy} and {@code
 * io.synod.storage.disk}.
 */
public final class Figure18RegisterOnDisks implements Register {
  /** dblock[i], of which each disk has a copy. */
  record Block(int read, int write, Object v) {}

  /** A request to a disk; the number tells answers apart. */
  record WriteBlock(int number, Block block) {}

  /** Asks a disk for the blocks of all processes. */
  record ReadBlocks(int number) {}

  /** What a disk answers. */
  record Blocks(int number, List<Block> all) {}

  private static final Block EMPTY = new Block(0, 0, null);

  private final Channels channels;
  private final int disks;
  private final TreeMap<Integer, List<Block>> answers = new TreeMap<>();
  private Consumer<List<Block>> then = blocks -> {};
  private int number;
  private Block own = EMPTY;

  /** The register at one process; the last {@code disks} of the processes are disks. */
  public Figure18RegisterOnDisks(Channels channels, int disks) { // 1
    this.channels = channels;
    this.disks = disks;
  }

  @Override
  public void read(int k, Outcome then) { // 3
    own = new Block(k, own.write(), own.v());
    writeAndReadBlocks(blocks -> { // 4, 5
      if (hasHigher(blocks, k)) {
        then.returned(false, own.v()); // 6
      } else {
        then.returned(true, newest(blocks).v()); // 7
      }
    });
  }

  @Override
  public void write(int k, Object v, Outcome then) { // 8
    own = new Block(own.read(), k, v);
    writeAndReadBlocks(blocks -> then.returned(!hasHigher(blocks, k), v)); // 9 to 11
  }

  /** The process has crashed, and is up again. */
  public void recover() { // 12
    send(new ReadBlocks(++number), blocks -> { // 13
      int read = blocks.stream().mapToInt(Block::read).max().orElse(0);
      own = new Block(read, newest(blocks).write(), newest(blocks).v()); // 13, 14
    });
  }

  private static boolean hasHigher(List<Block> blocks, int k) {
    return blocks.stream().anyMatch(block -> block.read() > k || block.write() > k);
  }

  private static Block newest(List<Block> blocks) {
    return blocks.stream().reduce(EMPTY, (a, b) -> a.write() >= b.write() ? a : b);
  }

  private void writeAndReadBlocks(Consumer<List<Block>> next) {
    send(new WriteBlock(++number, own), written -> send(new ReadBlocks(++number), next));
  }

  /** Goes on once a majority of the disks has answered. */
  private void send(Object request, Consumer<List<Block>> next) {
    answers.clear();
    then = next;
    for (int disk = channels.n() - disks + 1; disk <= channels.n(); disk++) {
      channels.send(disk, request);
    }
  }

  @Override
  public void receive(int from, Object message) {
    if (message instanceof Blocks blocks && blocks.number() == number) {
      answers.putIfAbsent(from, blocks.all());
      if (answers.size() == disks / 2 + 1) {
        List<Block> all = new ArrayList<>();
        answers.values().forEach(all::addAll);
        number++; // further answers are late
        then.accept(all);
      }
    }
  }

  /** A disk: it keeps one block for each process, and writes nothing older over it. */
  public static final class Disk implements Receiver {
    private final Channels channels;
    private final TreeMap<Integer, Block> blocks = new TreeMap<>();

    /** With empty blocks. */
    public Disk(Channels channels) {
      this.channels = channels;
    }

    @Override
    public void receive(int from, Object message) {
      if (message instanceof WriteBlock request) {
        Block now = blocks.getOrDefault(from, EMPTY);
        if (request.block().read() >= now.read() && request.block().write() >= now.write()) {
          blocks.put(from, request.block());
        }
        channels.send(from, new Blocks(request.number(), List.of()));
      } else if (message instanceof ReadBlocks request) {
        channels.send(from, new Blocks(request.number(), List.copyOf(blocks.values())));
      }
    }
  }
}
