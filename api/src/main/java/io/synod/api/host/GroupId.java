package io.synod.api.host;

import java.util.regex.Pattern;

/**
 * One life of a group. A group that is deleted and created again has another generation.
 *
 * @param generation no other group of the cluster has ever had this number
 */
public record GroupId(String name, long generation) {
  private static final Pattern NAME = Pattern.compile("[A-Za-z0-9][A-Za-z0-9._-]{0,63}");

  /** Refuses a wrong name with an IllegalArgumentException. */
  public GroupId {
    checkedName(name);
  }

  /** Returns the name of a group, or throws an IllegalArgumentException that gives the rule. */
  public static String checkedName(String name) {
    if (!NAME.matcher(name).matches()) {
      throw new IllegalArgumentException("the name of a group is 1 to 64 letters, digits, '.', '-'"
          + " or '_', and begins with a letter or a digit");
    }
    return name;
  }

  @Override
  public String toString() {
    return name + "#" + generation;
  }
}
