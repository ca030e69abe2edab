/**
 * The schema registry's values as protobuf messages and back, for the gRPC API and the registry's
 * topic. Any thread. Imports {@code protocol.schema} and the generated messages.
 */
@NullMarked
package io.kq.protocol.schema.codec;

import org.jspecify.annotations.NullMarked;
