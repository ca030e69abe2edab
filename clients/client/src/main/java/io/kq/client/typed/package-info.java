/**
 * Keys and values as objects. Entry types: {@link io.kq.client.typed.TypedProducer} and {@link
 * io.kq.client.typed.TypedConsumer}, which are views of a producer and of a consumer. Serializers
 * run on the caller's thread. Imports {@code io.kq.client} and {@code io.kq.protocol}.
 */
@NullMarked
package io.kq.client.typed;

import org.jspecify.annotations.NullMarked;
