/**
 * Parses, compares and applies Avro, Protobuf and JSON schemas. Start at {@link
 * io.kq.schema.SchemaParser}. Nothing here reads a file or opens a connection. Any thread. Imports
 * its subpackages and {@code io.kq.protocol}.
 */
@NullMarked
package io.kq.schema;

import org.jspecify.annotations.NullMarked;
