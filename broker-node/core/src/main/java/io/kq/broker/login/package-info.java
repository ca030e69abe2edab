/**
 * Authenticates clients by certificate, token, password or Kerberos ticket, for every protocol.
 * Entry types: {@link io.kq.broker.login.ClientAuthenticator}, and {@link
 * io.kq.broker.login.OpenLogins}, which ends streams and connections whose credentials are no
 * longer valid. Any thread; only {@link io.kq.broker.login.FirstUsers} blocks. May call {@code
 * broker.access}, {@code broker.config}, {@code broker.kerberos}, {@code broker.listener}, {@code
 * protocol} and {@code runtime}.
 */
@NullMarked
package io.kq.broker.login;

import org.jspecify.annotations.NullMarked;
