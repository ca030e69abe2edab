/**
 * How full a node's bounded stores are (ADR 86). Entry types: {@link io.kq.broker.capacity.Store},
 * which lists them, and {@link io.kq.broker.capacity.Stores}, where each is registered once. The
 * gauges, the health findings and the log lines all come from that registration. The owner of a
 * store enforces its limit. Any thread; nothing blocks. Imports only {@code runtime}.
 */
@NullMarked
package io.kq.broker.capacity;

import org.jspecify.annotations.NullMarked;
