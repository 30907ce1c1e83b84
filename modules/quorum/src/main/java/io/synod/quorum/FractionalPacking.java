package io.synod.quorum;

import java.util.Arrays;
import java.util.List;

/**
 * Computes a fractional packing of sets for {@link QuorumLoad}: weights of the sets with the
 * greatest sum, such that for each element the weights of the sets that contain it do not exceed
 * its capacity. This linear program is solved by the simplex method, starting with the empty
 * packing. After a step without a gain, Bland's rule applies. Pure.
 */
final class FractionalPacking {
  private static final double TINY = 1e-9;

  private final double[][] rows;
  private final double[] capacities;
  private final double[] gain;
  private final int[] basis;
  private final int sets;
  private double value;
  private boolean stuck;

  private FractionalPacking(List<int[]> members, double[] capacity) {
    int elements = capacity.length;
    sets = members.size();
    rows = new double[elements][sets + elements];
    capacities = capacity.clone();
    gain = new double[sets + elements];
    basis = new int[elements];
    Arrays.fill(gain, 0, sets, 1);
    for (int set = 0; set < sets; set++) {
      for (int element : members.get(set)) {
        rows[element][set] = 1;
      }
    }
    for (int element = 0; element < elements; element++) {
      rows[element][sets + element] = 1;
      basis[element] = sets + element;
    }
  }

  /** The sum of the weights, and the weight of each set. */
  record Solution(double value, double[] weights) {}

  /** Packs sets, which are given by the indices of their elements; no set may be empty. */
  static Solution of(List<int[]> sets, double[] capacity) {
    FractionalPacking fractionalPacking = new FractionalPacking(sets, capacity);
    int entering = fractionalPacking.entering();
    while (entering >= 0) {
      fractionalPacking.pivot(fractionalPacking.leaving(entering), entering);
      entering = fractionalPacking.entering();
    }
    return fractionalPacking.solution();
  }

  /**
   * The column with the greatest gain; after a step without a gain, the first column with any gain.
   */
  private int entering() {
    int best = -1;
    for (int column = 0; column < gain.length; column++) {
      if (gain[column] > (best < 0 ? TINY : gain[best])) {
        best = column;
        if (stuck) {
          return best;
        }
      }
    }
    return best;
  }

  /** Every set has an element, so some row limits every column. */
  private int leaving(int column) {
    int best = -1;
    double least = Double.POSITIVE_INFINITY;
    for (int row = 0; row < rows.length; row++) {
      if (rows[row][column] > TINY) {
        double ratio = capacities[row] / rows[row][column];
        boolean first = best < 0 || ratio < least - TINY
            || ratio < least + TINY && basis[row] < basis[best];
        best = first ? row : best;
        least = first ? ratio : least;
      }
    }
    return best;
  }

  private void pivot(int row, int column) {
    double by = rows[row][column];
    for (int i = 0; i < gain.length; i++) {
      rows[row][i] /= by;
    }
    capacities[row] /= by;
    for (int other = 0; other < rows.length; other++) {
      double times = rows[other][column];
      if (other != row && times != 0) {
        subtract(rows[other], rows[row], times);
        capacities[other] = Math.max(0, capacities[other] - times * capacities[row]);
      }
    }
    double gained = gain[column] * capacities[row];
    subtract(gain, rows[row], gain[column]);
    value += gained;
    stuck = gained <= TINY;
    basis[row] = column;
  }

  private static void subtract(double[] from, double[] row, double times) {
    for (int i = 0; i < from.length; i++) {
      from[i] -= times * row[i];
    }
  }

  private Solution solution() {
    double[] weights = new double[sets];
    for (int row = 0; row < rows.length; row++) {
      if (basis[row] < sets) {
        weights[basis[row]] = capacities[row];
      }
    }
    return new Solution(value, weights);
  }
}
