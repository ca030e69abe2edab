/**
 * The threads of mirroring: loops, and tasks that a caller polls. Entry types: {@link
 * io.kq.mirror.work.Worker} and {@link io.kq.mirror.work.Tasks}. Any thread. May call {@code
 * protocol} and {@code runtime}.
 */
@NullMarked
package io.kq.mirror.work;

import org.jspecify.annotations.NullMarked;
