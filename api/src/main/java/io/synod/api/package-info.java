/**
 * What later releases promise about a type. All types in this package and below it are stable: a
 * program that uses them works with every later release. {@link io.synod.api.Internal} marks the
 * types of other packages that are not; {@link io.synod.api.MayGrow} marks those that may get new
 * kinds or components.
 */
package io.synod.api;
