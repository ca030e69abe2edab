/**
 * Holds calls of the log service to their clients' quotas: by delay, never by refusal. Entry type:
 * {@link io.kq.broker.rpc.quota.QuotaGate}. Waits are timers of one loop. May call {@code quota},
 * {@code rpc}, {@code rpc.access}, {@code protocol}, {@code runtime}.
 */
@NullMarked
package io.kq.broker.rpc.quota;

import org.jspecify.annotations.NullMarked;
