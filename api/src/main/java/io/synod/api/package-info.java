/**
 * What later releases promise about a type. All types in this package and below it are stable: a
 * program that uses them works with every later release. {@link io.synod.api.Internal} marks the
 * types of other packages that are not; {@link io.synod.api.MayGrow} marks those that may get new
 * kinds or components.
 *
 * <p>Where to look:
 * <ul>
 * <li>Applications: {@code node}, {@code replication}, {@code membership}, {@code lease}, and
 *     {@code abd} for registers without a log.
 * <li>Every plugin: {@code plugin}, the values in {@code model}, and {@code effect} and
 *     {@code message} for its environment.
 * <li>The layers, from the lowest: {@code register}, {@code consensus}, {@code broadcast}. Beside
 *     them are {@code election} and {@code reconfig}; they report through {@code event}.
 * <li>Disks and networks: {@code storage}, {@code passive} and {@code transport}.
 * </ul>
 *
 * <p>May use the JDK only, so that applications inherit no choice of libraries. The same holds for
 * all packages below; they may use each other.
 */
package io.synod.api;
