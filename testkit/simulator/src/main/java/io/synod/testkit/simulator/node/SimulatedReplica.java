package io.synod.testkit.simulator.node;

import io.synod.api.membership.MembershipStatus;
import io.synod.api.message.Message;
import io.synod.api.model.ClusterId;
import io.synod.api.model.InstanceId;
import io.synod.api.model.KnownConfigurations;
import io.synod.api.model.NodeId;
import io.synod.api.model.Value;
import io.synod.api.plugin.Plugin;
import io.synod.api.plugin.ProtocolStack;
import io.synod.api.plugin.Settings;
import io.synod.api.plugin.Slot;
import io.synod.api.replication.ReplicatedStateMachine;
import io.synod.api.storage.DurableRecord;
import io.synod.election.omega.OmegaPlugin;
import io.synod.node.LayerPlugins.LayerInputs;
import io.synod.node.NodeCore;
import io.synod.node.Surroundings;
import io.synod.node.settings.NodeSettings;
import io.synod.reconfig.change.ReconfigurationClient;
import io.synod.reconfig.log.LogReconfigPlugin;
import io.synod.register.readlease.LeaseSettings;
import io.synod.serving.space.Capacity;
import io.synod.serving.space.DiskSpace;
import io.synod.serving.space.ProcessSpace;
import io.synod.serving.space.QueueSpace;
import io.synod.testkit.simulator.Alteration;
import io.synod.testkit.simulator.AlteredParts;
import io.synod.testkit.simulator.ForwardingProcess;
import io.synod.testkit.simulator.ModuleSwaps;
import io.synod.testkit.simulator.NodeInputs;
import io.synod.testkit.simulator.NodeProcess;
import io.synod.testkit.simulator.PassiveProxies;
import io.synod.testkit.simulator.Variant;
import io.synod.testkit.simulator.VariantTraits;
import java.util.EnumMap;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** A node with the production classes, from the plugins of a variant. */
public final class SimulatedReplica implements NodeProcess {
  private final NodeCore core;
  private final ProtocolStack layers;
  private final Capacity capacity;

  private SimulatedReplica(NodeCore core, ProtocolStack layers, Capacity capacity) {
    this.capacity = capacity;
    this.core = core;
    this.layers = layers;
  }

  /** Creates nodes of that variant. */
  public static Factory factory(Variant variant) {
    return factory(variant, Alteration.NONE);
  }

  /** Creates nodes of that variant with some parts changed. */
  public static Factory factory(Variant variant, Alteration alteration) {
    if (VariantTraits.of(variant).sharesMemory()) {
      return SimulatedAbdNode.factory(variant, alteration);
    }
    return new Composer(variant, alteration);
  }

  /** Creates nodes with a log, which can be given a network. */
  record Composer(Variant variant, Alteration alteration) implements Factory {
    @Override
    public boolean stable() {
      return variant.register().stable();
    }

    @Override
    public NodeProcess create(NodeInputs world) {
      return create(world, Surroundings.none());
    }

    NodeProcess create(NodeInputs world, Surroundings process) {
      AlteredParts parts = AlteredParts.of(variant, world, alteration).observed();
      return new Altered(parts, of(variant, parts, process));
    }
  }

  /** The node inside the wrappers of these parts. */
  public static SimulatedReplica of(Variant variant, AlteredParts parts, Surroundings process) {
    NodeInputs inputs = parts.world();
    ProtocolStack layers = VariantTraits.of(parts.variant()).layers().create(parts.context(),
        new LayerInputs(variant.register().stable(), inputs.master(), inputs.machine(),
            inputs.snapshots()));
    Surroundings around =
        process.with(settingsOf(ModuleSwaps.at(inputs.run(), variant), parts.context().settings()));
    if (inputs.passives() != null) {
      around = around.with(PassiveProxies.compose(inputs.passives(), parts.context(),
          context -> new LogReconfigPlugin().create(context)));
    }
    NodeId self = parts.context().self();
    DiskSpace disk = parts.unaltered().snapshots() instanceof SnapshotDriver driver
        ? driver.space() : DiskSpace.unlimited(self);
    Capacity capacity =
        new Capacity(self, disk, now -> process.space().fullHeap().isPresent(), QueueSpace.ALL,
            parts.context().clock()::nanos);
    NodeCore core = new NodeCore(
        CompletedEffects.in(layers), around.with(new ProcessSpace(capacity, () -> false)));
    return new SimulatedReplica(core, layers, capacity);
  }

  /** A replica within the wrappers of its alteration. */
  static final class Altered extends ForwardingProcess {
    private final SimulatedReplica replica;

    Altered(AlteredParts parts, SimulatedReplica replica) {
      super(parts.finished(replica));
      this.replica = replica;
    }

    SimulatedReplica replica() {
      return replica;
    }
  }

  Capacity capacity() {
    return capacity;
  }

  public NodeCore core() {
    return core;
  }

  public ProtocolStack layers() {
    return layers;
  }

  private static NodeSettings settingsOf(Variant variant, Settings settings) {
    Map<Slot, Plugin> chosen = new EnumMap<>(Slot.class);
    chosen.put(Slot.REGISTER, variant.register());
    chosen.put(Slot.ELECTION, variant.election());
    chosen.put(Slot.RECONFIG, variant.reconfig());
    if (ModuleSwaps.areIn(variant)) {
      chosen.put(Slot.CONSENSUS, variant.consensus());
    }
    Map<String, String> texts = new TreeMap<>();
    chosen.values().forEach(plugin -> plugin.settings()
        .forEach(setting -> texts.put(setting.key(), settings.get(setting).toString())));
    return new NodeSettings(NodeSettings.valuesOf(chosen, texts),
        settings.get(LeaseSettings.DURATION), OmegaPlugin::besideAnother, Optional::empty,
        VariantTraits.of(variant).nodeTraits(settings));
  }

  @Override
  public void recover(DurableRecord record) {
    core.recover(record);
  }

  @Override
  public void start(boolean freshStore) {
    core.start(freshStore);
  }

  @Override
  public void onMessage(NodeId from, Message message) {
    core.onMessage(from, message);
  }

  @Override
  public void onDown(NodeId peer) {
    core.onDown(peer);
  }

  @Override
  public void endOfTurn() {
    core.endOfTurn();
  }

  @Override
  public ReplicatedStateMachine machine() {
    return core.machine();
  }

  @Override
  @SuppressWarnings("deprecation") // ReconfigurationClient is deprecated only for users
  public ReconfigurationClient membership() {
    return core.members().client();
  }

  @Override
  public MembershipStatus membershipStatus() {
    return core.members().status();
  }

  @Override
  public Optional<String> problem() {
    return core.report().status().problem();
  }

  @Override
  public Optional<String> warning() {
    return core.report().status().warning();
  }

  @Override
  public boolean hasVotedForChange() {
    Value newest = layers.acceptor().newest();
    return newest != null && newest.kind() == Value.Kind.RECONFIGURE;
  }

  @Override
  public KnownConfigurations eras() {
    return core.members().coordinator().eras();
  }

  @Override
  public InstanceId applied() {
    return core.machine().applied();
  }

  @Override
  public boolean votes() {
    return core.report().votes();
  }

  @Override
  public boolean leading() {
    return layers.broadcast().leading();
  }

  @Override
  public Optional<NodeId> leader() {
    return core.leadership().leader();
  }

  @Override
  public ClusterId cluster() {
    return core.report().cluster();
  }
}
