/**
 * Client quotas, with Kafka's model and names. A {@link io.kq.protocol.quota.QuotaEntity} selects
 * the clients that a quota applies to. The types are immutable and thread-safe. May import {@code
 * io.kq.protocol}.
 */
@NullMarked
package io.kq.protocol.quota;

import org.jspecify.annotations.NullMarked;
