/**
 * A producer's memory: how much of it records may take, and where a batch gets its own. Shared by
 * the threads that send and the client's loop. May call {@code protocol}.
 */
@NullMarked
package io.kq.client.batch.memory;

import org.jspecify.annotations.NullMarked;
