/**
 * Stores the schema registry in its internal topic. The partition's leader is the only {@link
 * io.kq.broker.schema.RegistryWriter}, and each node that is asked keeps a {@link
 * io.kq.broker.schema.RegistryReplica}. Methods block. Imports {@code broker.schema.core} and
 * {@code broker.partition}.
 */
@NullMarked
package io.kq.broker.schema;

import org.jspecify.annotations.NullMarked;
