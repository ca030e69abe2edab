/**
 * Protobuf, with the proto2 and proto3 syntax. Wire parses the text, and protobuf-java links it and
 * converts payloads. Start at {@link io.kq.schema.protobuf.ProtobufSchema}. Imports {@code
 * schema.format}.
 */
@NullMarked
package io.kq.schema.protobuf;

import org.jspecify.annotations.NullMarked;
