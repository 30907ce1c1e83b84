package io.synod.api.plugin;

/** What a configuration key concerns. This decides what the groups of a host inherit. */
public enum KeyScope {
  /** The process, such as a port, a directory or a password. All its groups share that. */
  PROCESS,
  /** A rule that fits any log, such as a time-out. Each group applies it to its own log. */
  EACH_LOG,
  /**
   * One particular log: the value names its members, its commands, or its place in another system.
   * No group inherits it from its host.
   */
  ONE_LOG
}
