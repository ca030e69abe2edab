/**
 * Who clients are, what they may do, and what is written down of it; knows no gRPC. Entry types:
 * {@link io.kq.broker.access.Authorizer}, {@link io.kq.broker.access.TokenVerifier}, {@link
 * io.kq.broker.access.AuditLog}. Any thread. The only room that knows the library for tokens. May
 * call {@code broker.config}, {@code protocol}.
 */
@NullMarked
package io.kq.broker.access;

import org.jspecify.annotations.NullMarked;
