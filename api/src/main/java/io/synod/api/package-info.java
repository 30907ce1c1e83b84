/**
 * What later releases promise about a type. A program that uses only stable types works with every
 * later release. Each package lists its stable types in {@link io.synod.api.Internal}, and the
 * Javadoc shows only these. {@link io.synod.api.MayGrow} marks those that may get new kinds or
 * components.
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
@Internal(except = {Internal.class, MayGrow.class})
package io.synod.api;
