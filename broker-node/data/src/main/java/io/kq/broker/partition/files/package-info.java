/**
 * Blocking work on the files of partitions, such as {@link
 * io.kq.broker.partition.files.FileThreads} and {@link io.kq.broker.partition.files.LogDeletions}.
 * May call {@code log}, {@code metadata}, {@code protocol} and {@code runtime}.
 */
@NullMarked
package io.kq.broker.partition.files;

import org.jspecify.annotations.NullMarked;
