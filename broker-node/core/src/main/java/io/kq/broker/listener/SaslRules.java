package io.kq.broker.listener;

import io.kq.broker.config.SaslMechanism;
import io.kq.protocol.scram.ScramMechanism;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The passwords and tokens that a listener accepts: by SASL from Kafka clients, and in the {@code
 * authorization} header from gRPC and HTTP clients.
 *
 * @param passwords the kinds of stored credential that admit a user; empty: no password does
 */
public record SaslRules(List<SaslMechanism> mechanisms, Set<ScramMechanism> passwords) {

    public static final SaslRules NONE = new SaslRules(List.of(), Set.of());

    public SaslRules {
        mechanisms = mechanisms.stream().distinct().sorted().toList();
        passwords = Set.copyOf(passwords);
    }

    /** Exactly these mechanisms. */
    public static SaslRules of(Collection<SaslMechanism> mechanisms) {
        Set<ScramMechanism> passwords = new HashSet<>();
        mechanisms.forEach(mechanism -> passwords.addAll(mechanism.credentials()));
        return new SaslRules(List.copyOf(mechanisms), passwords);
    }

    /** Every mechanism that can carry these credentials. PLAIN carries both. */
    public static SaslRules carrying(boolean passwords, boolean tokens) {
        SaslRules ofPasswords =
                of(
                        List.of(
                                SaslMechanism.SCRAM_SHA_256,
                                SaslMechanism.SCRAM_SHA_512,
                                SaslMechanism.PLAIN));
        SaslRules ofTokens =
                new SaslRules(List.of(SaslMechanism.OAUTHBEARER, SaslMechanism.PLAIN), Set.of());
        return (passwords ? ofPasswords : NONE).plus(tokens ? ofTokens : NONE);
    }

    /** What either accepts. */
    SaslRules plus(SaslRules other) {
        Set<ScramMechanism> both = new HashSet<>(passwords);
        both.addAll(other.passwords);
        return new SaslRules(
                Stream.concat(mechanisms.stream(), other.mechanisms.stream()).toList(), both);
    }

    public boolean isEnabled() {
        return !mechanisms.isEmpty();
    }

    public boolean acceptsPasswords() {
        return !passwords.isEmpty();
    }

    public boolean acceptsTokens() {
        return mechanisms.contains(SaslMechanism.OAUTHBEARER);
    }
}
