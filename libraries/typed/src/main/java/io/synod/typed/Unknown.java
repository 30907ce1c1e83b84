package io.synod.typed;

/**
 * Stands for a value of a later version of the application, in a field that a client leaves out.
 *
 * @param what names the record or constant, for the case that another field needs the value
 */
record Unknown(String what) {
  static String advice(String what) {
    return "it has " + what + ", which this release of the application lacks: update this client";
  }
}
