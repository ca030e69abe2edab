/**
 * How much clients may write and read through this node: a bucket of bytes for each that has a
 * quota, filled by time. Entry type: {@link io.kq.broker.quota.ClientQuotas}. Any thread, nothing
 * waits here. May call {@code metadata.image}, {@code protocol}, {@code runtime}; knows no sockets:
 * {@code rpc.quota} holds calls back.
 */
@NullMarked
package io.kq.broker.quota;

import org.jspecify.annotations.NullMarked;
