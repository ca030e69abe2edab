/**
 * Verifies Kerberos tickets with the keys of a keytab. A node never contacts a KDC. Entry types:
 * {@link io.kq.broker.kerberos.TicketVerifiers} and each listener's {@link
 * io.kq.broker.kerberos.TicketVerifier}. Any thread; opening and refreshing block, and the replay
 * cache has a thread for its file. May call {@code broker.config}, {@code broker.listener}, {@code
 * protocol} and {@code runtime}.
 */
@NullMarked
package io.kq.broker.kerberos;

import org.jspecify.annotations.NullMarked;
