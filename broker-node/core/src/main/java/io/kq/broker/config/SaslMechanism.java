package io.kq.broker.config;

import io.kq.protocol.scram.ScramMechanism;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/** The SASL mechanisms that a listener can offer, in the order in which it lists them. */
public enum SaslMechanism {
    SCRAM_SHA_256,
    SCRAM_SHA_512,
    OAUTHBEARER,
    PLAIN,
    GSSAPI;

    /** The mechanism with this {@link #saslName}; empty: there is none. */
    public static Optional<SaslMechanism> named(String saslName) {
        return Arrays.stream(values()).filter(one -> one.saslName().equals(saslName)).findFirst();
    }

    /** The name in settings and on the wire, such as {@code SCRAM-SHA-512}. */
    public String saslName() {
        return name().replace('_', '-');
    }

    /** The kinds of stored credential with which a user can log in by this mechanism. */
    public List<ScramMechanism> credentials() {
        return switch (this) {
            case SCRAM_SHA_256 -> List.of(ScramMechanism.SCRAM_SHA_256);
            case SCRAM_SHA_512 -> List.of(ScramMechanism.SCRAM_SHA_512);
            case OAUTHBEARER, GSSAPI -> List.of();
            case PLAIN -> List.of(ScramMechanism.values());
        };
    }
}
