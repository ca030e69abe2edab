/**
 * How a client says who it is. Entry type: {@link io.kq.client.rpc.login.Credentials}, read before
 * anything of a client is started. May call {@code client.metadata}, {@code protocol}.
 */
@NullMarked
package io.kq.client.rpc.login;

import org.jspecify.annotations.NullMarked;
