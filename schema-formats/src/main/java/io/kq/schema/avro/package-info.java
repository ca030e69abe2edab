/**
 * Avro. Apache Avro parses schemas; compatibility and the JSON codec are here, because the
 * library's have no limit on their work and do not name the field. Start at {@link
 * io.kq.schema.avro.AvroSchema}. Imports {@code schema.format}.
 */
@NullMarked
package io.kq.schema.avro;

import org.jspecify.annotations.NullMarked;
