package io.kq.broker.login;

import io.kq.broker.access.TokenVerifier;
import io.kq.broker.listener.CertificateRules;
import io.kq.broker.listener.LoginRules;
import io.kq.broker.listener.SaslRules;
import io.kq.runtime.Clock;
import java.time.Duration;
import java.util.Optional;

/** Authenticators of listeners without TLS. */
public final class Authenticators {

    private Authenticators() {}

    /** One that offers every mechanism that the verifiers can check. */
    public static ClientAuthenticator of(
            Optional<TokenVerifier> tokens, Optional<PasswordVerifier> passwords, Clock clock) {
        SaslRules sasl = SaslRules.carrying(passwords.isPresent(), tokens.isPresent());
        return of(tokens, passwords, sasl, Duration.ZERO, clock);
    }

    public static ClientAuthenticator of(
            Optional<TokenVerifier> tokens,
            Optional<PasswordVerifier> passwords,
            SaslRules sasl,
            Duration lifetime,
            Clock clock) {
        LoginRules rules = new LoginRules(sasl, CertificateRules.NONE, lifetime);
        return new ClientAuthenticator(tokens, passwords, rules, session -> false, clock);
    }
}
