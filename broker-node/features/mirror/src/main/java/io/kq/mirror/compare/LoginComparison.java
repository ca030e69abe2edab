package io.kq.mirror.compare;

import io.kq.mirror.source.SourceException;
import io.kq.mirror.sync.Deviation;
import io.kq.mirror.sync.Round;
import io.kq.protocol.acl.Principal;
import io.kq.protocol.backup.ClusterBackup;
import io.kq.protocol.scram.ScramCredential;
import io.kq.protocol.scram.ScramMechanism;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * Compares the users with passwords. Each cluster's super users keep their own.
 *
 * @param relevant the users to compare
 */
record LoginComparison(Round round, Predicate<Principal> relevant) {

    /** Reports who can log in here, but perhaps not with that password on the source. */
    void run() {
        Map<String, Map<ScramMechanism, ScramCredential>> here =
                new TreeMap<>(round.image().users().byName());
        here.keySet().removeIf(user -> !isCompared(user));
        if (!here.isEmpty()) {
            round.reads()
                    .exported()
                    .ifPresentOrElse(
                            rules -> compareCredentials(here, rules), () -> compareNames(here));
        }
    }

    /** Reports the users that the mirror should have copied. */
    void reportMissing() {
        round.reads().exported().stream()
                .flatMap(rules -> rules.credentials().stream())
                .map(ClusterBackup.UserCredential::user)
                .filter(user -> isCompared(user) && round.image().users().of(user).isEmpty())
                .forEach(user -> report(user, " has a password on the source, but none here."));
    }

    private boolean isCompared(String user) {
        Principal who = new Principal(user);
        return relevant.test(who)
                && !round.local().accessSettings().superUsers().orElseThrow().contains(who);
    }

    private void compareCredentials(
            Map<String, Map<ScramMechanism, ScramCredential>> here, ClusterBackup.Rules rules) {
        Map<String, Set<ScramCredential>> there = new HashMap<>();
        rules.credentials()
                .forEach(one ->
                        there.computeIfAbsent(one.user(), first -> new HashSet<>())
                                .add(one.credential()));
        here.forEach((user, credentials) -> {
            if (!there.containsKey(user)) {
                reportOnlyHere(user);
            } else if (!Set.copyOf(credentials.values()).equals(there.get(user))) {
                report(
                        user,
                        " may have another password here than on the source. Delete the"
                                + " user here to copy it.");
            }
        });
    }

    private void compareNames(Map<String, Map<ScramMechanism, ScramCredential>> here) {
        String passwords = "Passwords, which Kafka's protocol does not return.";
        Map<String, Set<ScramMechanism>> there;
        try {
            there = round.source().admin().users();
        } catch (SourceException e) {
            if (!e.isLasting()) {
                throw e;
            }
            round.report().uncheckedPasswords(passwords);
            round.report().unchecked("Users. " + e.getMessage());
            return;
        }
        if (there.isEmpty() && round.source().file().find("sasl.mechanism").isEmpty()) {
            round.report().unchecked(passwords);
        } else {
            round.report().uncheckedPasswords(passwords);
        }
        // A source without any has another kind of login, which these users replace.
        if (!there.isEmpty()) {
            here.forEach(
                    (user, credentials) -> compareMechanisms(user, credentials.keySet(), there));
        }
    }

    private void compareMechanisms(
            String user, Set<ScramMechanism> here, Map<String, Set<ScramMechanism>> source) {
        Set<ScramMechanism> there = source.get(user);
        if (there == null) {
            reportOnlyHere(user);
            return;
        }
        here.stream()
                .filter(mechanism -> !there.contains(mechanism))
                .map(mechanism -> " has a " + mechanism.saslName() + " password only here.")
                .forEach(what -> report(user, what));
    }

    private void reportOnlyHere(String user) {
        report(user, " has a password here, but none on the source.");
    }

    private void report(String user, String what) {
        Principal who = new Principal(user);
        round.report().differs(Deviation.ACCESS, who.toString(), who + what);
    }
}
