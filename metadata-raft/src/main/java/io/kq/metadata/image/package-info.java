/**
 * The committed cluster metadata as immutable images, and the deltas between them. The entry points
 * are {@link io.kq.metadata.image.MetadataImage} and {@link io.kq.metadata.image.MetadataDelta}.
 * Any thread may read an image. The package uses no clock, randomness or I/O, so every node builds
 * the same image from the same log. It may import {@code protocol}, {@code metadata.record} and
 * {@code runtime.Invariant}.
 */
@NullMarked
package io.kq.metadata.image;

import org.jspecify.annotations.NullMarked;
