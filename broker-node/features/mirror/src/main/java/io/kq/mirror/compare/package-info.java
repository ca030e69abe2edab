/**
 * Compares what applications see on both clusters: access, durability, retention, group positions
 * and schemas. It shares the sync's reads of the source and its scope, but no other rule. Entry
 * type: {@link io.kq.mirror.compare.Effects}. Blocking, on the active controller. May call {@code
 * mirror.sync}, {@code mirror.schemas}, {@code mirror.local} and {@code mirror.source}.
 */
@NullMarked
package io.kq.mirror.compare;

import org.jspecify.annotations.NullMarked;
