/**
 * Who is at the other end of a connection, by certificate. Entry type: {@link
 * io.kq.protocol.rpc.tls.TlsCredentials}. Any thread; reads files. May call gRPC, Netty and {@code
 * runtime}.
 */
@NullMarked
package io.kq.protocol.rpc.tls;

import org.jspecify.annotations.NullMarked;
