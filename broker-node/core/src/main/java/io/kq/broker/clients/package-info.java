/**
 * Tracks which clients use this node, and which topics, for the list of clients. Entry type: {@link
 * io.kq.broker.clients.KnownClients}. Any thread; never blocks. May call {@code broker.access},
 * {@code protocol} and {@code runtime}.
 */
@NullMarked
package io.kq.broker.clients;

import org.jspecify.annotations.NullMarked;
