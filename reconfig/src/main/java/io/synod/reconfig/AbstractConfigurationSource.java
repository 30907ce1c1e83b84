package io.synod.reconfig;

import io.synod.api.model.Configuration;
import io.synod.api.model.Era;
import io.synod.api.model.Invariant;
import io.synod.api.model.KnownConfigurations;
import io.synod.api.model.NodeId;
import io.synod.api.model.Phase1c;
import io.synod.api.reconfig.ConfigurationSource;
import io.synod.api.storage.DurableRecord;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The eras that a node knows; base class for the sources of configurations. Era 0 comes from the
 * configuration file. A 1c, a 1b or a peer can add configurations and show which era is active, but
 * not which eras were decided. Loop thread only; persists nothing.
 */
public abstract class AbstractConfigurationSource implements ConfigurationSource {
  private final TreeMap<Era, Configuration> known = new TreeMap<>();
  private Era active = Era.ZERO;
  private Era latestDecided = Era.ZERO;
  private List<NodeId> learners;
  /** That of the active era, for which each message asks. */
  private Configuration ofActive;
  /** Whether era 0 is that of the cluster, and not only that of the file. Nothing replaces it. */
  private boolean founded;

  /** At first, only era 0 is known. */
  protected AbstractConfigurationSource(Configuration initial) {
    known.put(Era.ZERO, initial);
    learners = initial.learners();
    ofActive = initial;
  }

  @Override
  public final Era active() {
    return active;
  }

  @Override
  public final Era latestDecided() {
    return latestDecided;
  }

  @Override
  public final Configuration configuration(Era era) {
    Configuration found = era.equals(active) ? ofActive : known.get(era);
    if (found == null) {
      throw Invariant.broken("era %s is unknown; known are %s", era, known.keySet());
    }
    return found;
  }

  @Override
  public final Optional<Configuration> known(Era era) {
    return Optional.ofNullable(known.get(era));
  }

  @Override
  public KnownConfigurations eras() {
    return new KnownConfigurations(active, latestDecided, known);
  }

  @Override
  public final List<NodeId> learners() {
    return learners;
  }

  @Override
  public final void learn(Era era, Configuration configuration) {
    if (era.compareTo(known.firstKey()) < 0) {
      return; // no node can ask for it any more
    }
    Configuration before = known.get(era);
    if (era.equals(Era.ZERO)) {
      if (!founded) {
        found(configuration);
      }
    } else if (before == null) {
      known.put(era, configuration);
      changed();
    } else {
      Invariant.check(before.equals(configuration),
          "two configurations of one era: %s and %s", before, configuration);
    }
  }

  /**
   * The file counts only until a record or a peer shows who founded the cluster. After that, only
   * the addresses in the file may be newer.
   */
  private void found(Configuration initial) {
    founded = true;
    Configuration before = known.get(Era.ZERO);
    if (before != null && !(before.sameQuorums(initial)
        && before.mode().equals(initial.mode().or(before::mode)))) {
      known.put(Era.ZERO, initial);
      changed();
    }
  }

  /**
   * Earlier releases could store a second era 0. The journal's last one counts, because the peers
   * have gone on with it.
   */
  private void recoverFounders(DurableRecord record) {
    if (record instanceof DurableRecord.StoredPhase1c stored
        && stored.phase1c().era().equals(Era.ZERO)) {
      found(stored.phase1c().configuration());
    }
  }

  @Override
  public boolean activate(Era era, Configuration configuration) {
    if (era.compareTo(active) <= 0) {
      return false;
    }
    learn(era, configuration);
    active = era;
    changed();
    return true;
  }

  /** An era was decided. */
  protected final void eraDecided(Era era, Configuration configuration) {
    latestDecided = Era.max(latestDecided, era);
    learn(era, configuration);
    changed();
  }

  @Override
  public void restore(KnownConfigurations snapshot) {
    snapshot.configurations().forEach(this::learn);
    if (latestDecided.compareTo(snapshot.latestDecided()) < 0) {
      latestDecided = snapshot.latestDecided();
      changed();
    }
  }

  @Override
  public void recover(DurableRecord record) {
    recoverFounders(record);
    if (record instanceof DurableRecord.StoredPhase1c stored) {
      learn(stored.phase1c());
    } else if (record instanceof DurableRecord.Activated activated) {
      // era 0 too, whatever the file contains now
      learn(activated.era(), activated.configuration());
      activate(activated.era(), activated.configuration());
    } else if (record instanceof DurableRecord.Checkpoint checkpoint) {
      recover(checkpoint);
    }
  }

  private void recover(DurableRecord.Checkpoint checkpoint) {
    KnownConfigurations eras = checkpoint.eras();
    recover(eras);
    if (eras.configurations().containsKey(eras.active())) {
      activate(eras.active(), eras.configurations().get(eras.active()));
    }
    checkpoint.phase1c().ifPresent(this::learn);
  }

  /** The eras of a checkpoint. */
  protected void recover(KnownConfigurations checkpoint) {
    restore(checkpoint);
  }

  private void learn(Phase1c phase1c) {
    learn(phase1c.era(), phase1c.configuration());
  }

  /** The oldest era that may still be needed. */
  protected Era oldest() {
    Era beforeLatest = new Era(Math.max(0, latestDecided.number() - 1));
    return active.compareTo(beforeLatest) < 0 ? active : beforeLatest;
  }

  /** Removes the eras that are no longer needed, and computes the nodes that receive decisions. */
  private void changed() {
    Era keep = known.floorKey(oldest());
    if (keep != null) {
      known.headMap(keep).clear();
    }
    ofActive = known.get(active);
    TreeSet<NodeId> ids = new TreeSet<>();
    known.tailMap(active).values().forEach(c -> ids.addAll(c.learners()));
    learners = List.copyOf(new ArrayList<>(ids));
  }
}
