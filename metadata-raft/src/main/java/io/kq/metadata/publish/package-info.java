/**
 * Delivers committed metadata in log order: to the subscribers on this node ({@link
 * io.kq.metadata.publish.ImagePublisher}), and to nodes that are not voters, over a voter's
 * <i>feed</i> ({@link io.kq.metadata.publish.FeedServer}). Subscribers receive a snapshot as a
 * delta too. It may import {@code image}.
 */
@NullMarked
package io.kq.metadata.publish;

import org.jspecify.annotations.NullMarked;
