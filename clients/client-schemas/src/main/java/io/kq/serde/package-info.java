/**
 * Serializers and deserializers in Confluent's wire format, for Avro, Protobuf and JSON Schema.
 * Start at {@link io.kq.serde.Serdes}. Any thread; the first use of a schema blocks while the
 * registry is asked. Imports {@code io.kq.client} and {@code io.kq.schema}.
 */
@NullMarked
package io.kq.serde;

import org.jspecify.annotations.NullMarked;
