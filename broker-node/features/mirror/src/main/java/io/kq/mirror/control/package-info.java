/**
 * What the active controller does for mirrors: the periodic sync, and the operator's commands.
 * Entry type: {@link io.kq.mirror.control.MirrorControl}. Each mirror and each command has a
 * thread. May call {@code mirror.sync}, {@code mirror.source} and {@code mirror.work}.
 */
@NullMarked
package io.kq.mirror.control;

import org.jspecify.annotations.NullMarked;
