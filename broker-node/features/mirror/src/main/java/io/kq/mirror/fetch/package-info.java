/**
 * Copies the records of the mirror partitions that this node leads. Entry type: {@link
 * io.kq.mirror.fetch.LinkFetcher}, which has one thread, and one more for each broker of the
 * source. {@code CopyCursor} makes the decisions. May call {@code mirror.source}, {@code
 * mirror.work} and the node's partitions.
 */
@NullMarked
package io.kq.mirror.fetch;

import org.jspecify.annotations.NullMarked;
