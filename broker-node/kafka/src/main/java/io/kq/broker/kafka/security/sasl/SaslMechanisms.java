package io.kq.broker.kafka.security.sasl;

import io.kq.broker.access.LoginPauses;
import io.kq.broker.config.SaslMechanism;
import io.kq.broker.login.ClientAuthenticator;
import io.kq.protocol.scram.ScramMechanism;
import java.util.List;

/** The SASL mechanisms that a listener offers. */
record SaslMechanisms(ClientAuthenticator authenticator) {

    List<String> names() {
        return authenticator.rules().sasl().mechanisms().stream()
                .map(SaslMechanism::saslName)
                .toList();
    }

    /** Starts an exchange for one of the {@link #names}. */
    SaslExchange start(String name, LoginPauses pauses, String address) {
        return switch (SaslMechanism.named(name).orElseThrow()) {
            case OAUTHBEARER -> new BearerExchange(authenticator, pauses);
            case GSSAPI -> new KerberosExchange(authenticator, address);
            case PLAIN -> new PlainExchange(authenticator, pauses, address);
            case SCRAM_SHA_256, SCRAM_SHA_512 ->
                    new ScramExchange(authenticator, ScramMechanism.named(name).orElseThrow());
        };
    }
}
