/**
 * The calls of the schema registry. Any thread; futures complete on the client's loop. Imports
 * {@code client.rpc} and {@code client.admin}.
 */
@NullMarked
package io.kq.client.rpc.schema;

import org.jspecify.annotations.NullMarked;
