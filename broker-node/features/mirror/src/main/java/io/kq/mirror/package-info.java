/**
 * Copies another Kafka or kq cluster, with equal offsets. Entry type: {@link
 * io.kq.mirror.MirrorFeature}, which the node finds through {@code ServiceLoader}. All work runs on
 * this module's own threads. May call its subpackages and the node.
 */
@NullMarked
package io.kq.mirror;

import org.jspecify.annotations.NullMarked;
