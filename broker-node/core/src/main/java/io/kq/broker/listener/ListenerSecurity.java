package io.kq.broker.listener;

import java.util.Optional;

/**
 * The security of one listener.
 *
 * @param tls empty: connections are not encrypted, or this is the admin port, which presents the
 *     node's certificate
 */
public record ListenerSecurity(String name, Optional<TlsRules> tls, LoginRules logins) {}
