/**
 * The gRPC services for ACLs, quotas and SCRAM users. They decode, call {@code request.security}
 * and encode. Any thread; never blocks. May also call {@code rpc}, {@code rpc.access}, {@code
 * rpc.admin}, {@code metadata.decision} and {@code protocol}.
 */
@NullMarked
package io.kq.broker.rpc.security;

import org.jspecify.annotations.NullMarked;
