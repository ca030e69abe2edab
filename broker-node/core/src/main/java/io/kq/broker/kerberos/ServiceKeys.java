package io.kq.broker.kerberos;

import io.kq.broker.config.KerberosName;
import io.kq.broker.listener.KerberosRules;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.NoSuchFileException;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import javax.security.auth.kerberos.KerberosKey;

/** The keys of a keytab that one listener uses. They are in memory, so a login reads no file. */
final class ServiceKeys {

    private static final int PRINCIPALS_SHOWN = 5;

    /** Clients retry much sooner. Anybody can claim a key version, so the claim must lapse. */
    private static final Duration CLAIM_LIFETIME = Duration.ofMinutes(1);

    /** A ticket that named a newer key than the keytab had. */
    private record Claim(TicketLabel ticket, long atNanos) {}

    private final KerberosRules rules;
    private final String defaultRealm;

    /** Of the file, when {@link #keys} were taken from it. Guarded by this. */
    private byte[] content = new byte[0];

    private volatile List<KerberosKey> keys = List.of();
    private volatile Optional<String> problem = Optional.empty();
    private volatile Optional<Claim> lastClaim = Optional.empty();

    ServiceKeys(KerberosRules rules, String defaultRealm) {
        this.rules = rules;
        this.defaultRealm = defaultRealm;
    }

    /** Any thread. */
    List<KerberosKey> current() {
        return keys;
    }

    /** Why the last {@link #refresh} found no keys, as a clause. Any thread. */
    Optional<String> problem() {
        return problem;
    }

    /** Takes a ticket that could not be verified. Any thread. */
    void noteFailed(TicketLabel ticket, long nowNanos) {
        if (isNewer(ticket)) {
            lastClaim = Optional.of(new Claim(ticket, nowNanos));
        }
    }

    /** Which key recent tickets have needed and the keytab still lacks, as a clause. Any thread. */
    Optional<String> missingKey(long nowNanos) {
        return lastClaim
                .filter(claim -> nowNanos - claim.atNanos() < CLAIM_LIFETIME.toNanos())
                .map(Claim::ticket)
                .filter(this::isNewer)
                .map(ticket ->
                        "clients have tickets for key version "
                                + ticket.keyVersion()
                                + " of "
                                + ticket.service()
                                + ", but the keytab "
                                + rules.keytab()
                                + " has only older ones");
    }

    private boolean isNewer(TicketLabel ticket) {
        return keys.stream()
                .filter(key -> key.getPrincipal().getName().equals(ticket.service()))
                .allMatch(key -> key.getVersionNumber() < ticket.keyVersion());
    }

    /**
     * Reads the keytab. The previous keys stay while it is unreadable or half written, but not if
     * they were removed from it. Blocks.
     */
    synchronized void refresh() {
        try {
            byte[] read = KeytabFile.read(rules.keytab());
            if (problem.isEmpty() && !keys.isEmpty() && Arrays.equals(read, content)) {
                return;
            }
            List<KerberosKey> all = KeytabFile.parse(read);
            content = read;
            keys = all.stream().filter(this::isUsed).toList();
            problem = keys.isEmpty() ? Optional.of(lacksKey(all)) : Optional.empty();
        } catch (IOException e) {
            problem = Optional.of("the keytab " + rules.keytab() + " is unusable: " + cause(e));
        }
    }

    private boolean isUsed(KerberosKey key) {
        return KerberosName.parse(key.getPrincipal().getName())
                .filter(owner -> rules.usesKeyOf(owner, defaultRealm))
                .isPresent();
    }

    private String lacksKey(List<KerberosKey> all) {
        return "the keytab "
                + rules.keytab()
                + " has no key of "
                + rules.wanted()
                + "; it has "
                + all.stream()
                        .map(key -> key.getPrincipal().getName())
                        .distinct()
                        .limit(PRINCIPALS_SHOWN)
                        .toList();
    }

    private static String cause(IOException failure) {
        if (failure instanceof NoSuchFileException) {
            return "it does not exist";
        }
        return failure instanceof AccessDeniedException
                ? "the node's user may not read it"
                : String.valueOf(failure.getMessage());
    }
}
