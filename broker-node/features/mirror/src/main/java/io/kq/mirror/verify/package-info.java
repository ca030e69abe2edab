/**
 * Compares the records of copies with the source's, on their leader. Entry type: {@link
 * io.kq.mirror.verify.LeaderComparison}. Blocking, on a task's thread. May call {@code
 * mirror.fetch}, {@code mirror.source}, {@code mirror.sync}, {@code mirror.work} and the node's
 * partitions.
 */
@NullMarked
package io.kq.mirror.verify;

import org.jspecify.annotations.NullMarked;
