/**
 * Serializers and deserializers in Confluent's wire format, for Avro, Protobuf and JSON Schema.
 * Start with {@link io.kq.serde.Serdes}. They are thread-safe, and the first use of a schema blocks
 * on a request to the registry. Imports {@code io.kq.client} and {@code io.kq.schema}.
 */
@NullMarked
package io.kq.serde;

import org.jspecify.annotations.NullMarked;
