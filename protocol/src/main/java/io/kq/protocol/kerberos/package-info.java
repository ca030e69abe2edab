/**
 * What clients and nodes share of Kerberos. Entry types: {@link
 * io.kq.protocol.kerberos.KerberosLogin}, a client's credentials, and {@link
 * io.kq.protocol.kerberos.KerberosTokens}, the form of its tokens. Immutable. Calls only the JDK.
 */
@NullMarked
package io.kq.protocol.kerberos;

import org.jspecify.annotations.NullMarked;
