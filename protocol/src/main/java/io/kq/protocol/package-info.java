/**
 * The types that clients and nodes share: topics, partitions, offsets, error codes and names. They
 * are immutable and thread-safe. May import only {@code runtime}.
 */
@NullMarked
package io.kq.protocol;

import org.jspecify.annotations.NullMarked;
