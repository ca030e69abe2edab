/**
 * What a partition's leader decides for one share group: who gets which records, and when a record
 * is finished. Entry type: {@link io.kq.broker.partition.core.share.ShareQueue}. The rules are in
 * docs/internals/share-groups.md. No thread, lock or I/O; time and randomness are arguments.
 * Imports {@code protocol} and {@code runtime}.
 */
@NullMarked
package io.kq.broker.partition.core.share;

import org.jspecify.annotations.NullMarked;
