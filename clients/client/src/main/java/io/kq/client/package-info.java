/**
 * The Java client. Start with {@link io.kq.client.KqProducer}, {@link
 * io.kq.client.KqGroupConsumer}, {@link io.kq.client.KqConsumer} or {@link io.kq.client.KqAdmin},
 * each of which is opened with a {@link io.kq.client.ClientConfig}. A client discovers the whole
 * cluster from any one node, and the cluster pushes metadata changes to it. May import {@code
 * protocol} and {@code runtime}.
 */
@NullMarked
package io.kq.client;

import org.jspecify.annotations.NullMarked;
