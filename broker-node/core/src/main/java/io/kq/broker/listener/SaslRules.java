package io.kq.broker.listener;

import io.kq.broker.config.SaslMechanism;
import io.kq.protocol.scram.ScramMechanism;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The passwords, tokens and tickets that a listener accepts: by SASL from Kafka clients, and in the
 * {@code authorization} header from gRPC and HTTP clients.
 *
 * @param passwords the kinds of stored credential that admit a user; empty: no password does
 * @param kerberos present for a listener with GSSAPI
 */
public record SaslRules(
        List<SaslMechanism> mechanisms,
        Set<ScramMechanism> passwords,
        Optional<KerberosRules> kerberos) {

    public static final SaslRules NONE = new SaslRules(List.of(), Set.of(), Optional.empty());

    public SaslRules {
        mechanisms = mechanisms.stream().distinct().sorted().toList();
        passwords = Set.copyOf(passwords);
    }

    /** Exactly these mechanisms. */
    public static SaslRules of(Collection<SaslMechanism> mechanisms) {
        Set<ScramMechanism> passwords = new HashSet<>();
        mechanisms.forEach(mechanism -> passwords.addAll(mechanism.credentials()));
        return new SaslRules(List.copyOf(mechanisms), passwords, Optional.empty());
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
                new SaslRules(
                        List.of(SaslMechanism.OAUTHBEARER, SaslMechanism.PLAIN),
                        Set.of(),
                        Optional.empty());
        return (passwords ? ofPasswords : NONE).plus(tokens ? ofTokens : NONE);
    }

    /** What either accepts. If both accept tickets, the rules of this one apply. */
    SaslRules plus(SaslRules other) {
        Set<ScramMechanism> both = new HashSet<>(passwords);
        both.addAll(other.passwords);
        return new SaslRules(
                Stream.concat(mechanisms.stream(), other.mechanisms.stream()).toList(),
                both,
                kerberos.or(other::kerberos));
    }

    SaslRules with(KerberosRules rules) {
        return new SaslRules(mechanisms, passwords, Optional.of(rules));
    }

    /** The same on an HTTP port, whose tickets are for a service of its own. */
    SaslRules onHttp(ListenerSettings port) {
        return kerberos.map(rules -> with(rules.onHttp(port))).orElse(this);
    }

    public boolean isEnabled() {
        return !mechanisms.isEmpty();
    }

    public boolean acceptsPasswords() {
        return !passwords.isEmpty();
    }

    public boolean acceptsTickets() {
        return kerberos.isPresent();
    }

    public boolean acceptsTokens() {
        return mechanisms.contains(SaslMechanism.OAUTHBEARER);
    }
}
