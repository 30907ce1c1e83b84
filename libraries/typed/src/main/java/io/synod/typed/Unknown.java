package io.synod.typed;

/**
 * Stands for a value of a later version of the application, in a field that a client leaves out.
 *
 * @param what names the record or constant, for the case that another field needs the value
 */
record Unknown(String what) {
  private static final String LACKING =
      ", which this release of the application lacks: update this client";

  static String advice(String what) {
    return "it has " + what + LACKING;
  }

  /** Whether a decoding has failed at such a value, in a field that it cannot leave out. */
  static boolean isCauseOf(RequestFailedException failure) {
    return failure.getMessage().contains(LACKING);
  }
}
