package io.kq.mirror.sync;

import io.kq.metadata.image.UsersImage;
import io.kq.mirror.source.SourceException;
import io.kq.mirror.sync.AccessEntries.Login;
import io.kq.protocol.acl.AclPermission;
import io.kq.protocol.acl.Principal;
import io.kq.protocol.backup.ClusterBackup;
import io.kq.protocol.mirror.MirrorNotes;
import io.kq.protocol.scram.ScramCredential;
import io.kq.protocol.scram.ScramMechanism;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Copies the SCRAM credentials of a kq source, within the {@link MirrorScope}. Kafka does not
 * return them, so only the deletion of its users and of their mechanisms is followed.
 */
record UserSync(Round round, Takeover takeover) {

    void sync() {
        round.reads().exported().ifPresentOrElse(this::copy, this::followNames);
    }

    private void followNames() {
        Map<String, Set<ScramMechanism>> source;
        List<String> plainUsers;
        try {
            source = round.source().admin().users();
            plainUsers = plainUsers().toList();
        } catch (SourceException e) {
            round.report().warn(e.getMessage());
            return;
        }
        MirrorScope scope = MirrorScope.of(round, List.of());
        UsersImage local = round.image().users();
        Stream.concat(source.keySet().stream(), plainUsers.stream())
                .sorted()
                .filter(user -> local.of(user).isEmpty() && scope.includes(new Principal(user)))
                .map(user ->
                        "User '"
                                + user
                                + "' cannot log in here. Use 'kq cluster import', or 'kq"
                                + " users create' with the source's --mechanism.")
                .forEach(round.report()::warn);

        EntryType<Login, ScramCredential> credentials =
                new AccessEntries(round.target(), scope).credentials();
        Set<String> superUsers = superUsers();
        OwnedEntries<String, Boolean> users =
                new OwnedEntries<>(
                        round,
                        new EntryType<>(
                                MirrorNotes::user,
                                user -> "User '" + user + "'",
                                user -> scope.includes(new Principal(user)),
                                user -> scope.conflict(new Principal(user)),
                                (user, absent) -> delete(user, credentials)),
                        OwnedEntries.present(source.keySet().stream()),
                        OwnedEntries.present(
                                local.byName().keySet().stream()
                                        .filter(user -> !superUsers.contains(user))));
        // Nothing is taken over: a user whom the source never listed may log in there in another
        // way.
        users.adopt(user -> false);
        users.prune(user -> true);
        followMechanisms(source, credentials);
    }

    /** Each mechanism has a password of its own, which can be revoked while its user stays. */
    private void followMechanisms(
            Map<String, Set<ScramMechanism>> source,
            EntryType<Login, ScramCredential> credentials) {
        Set<String> superUsers = superUsers();
        UsersImage local = round.image().users();
        Map<Login, Boolean> there = new LinkedHashMap<>();
        Map<Login, Boolean> here = new LinkedHashMap<>();
        source.forEach((user, mechanisms) -> {
            if (!superUsers.contains(user)) {
                mechanisms.forEach(one -> there.put(new Login(user, one), true));
                local.of(user).keySet().forEach(one -> here.put(new Login(user, one), true));
            }
        });
        // Not the credential's note, which would let the mirror replace the password.
        EntryType<Login, Boolean> mechanisms =
                new EntryType<>(
                        login -> MirrorNotes.mechanism(login.user(), login.mechanism()),
                        credentials.name(),
                        credentials.included(),
                        credentials.conflict(),
                        (login, absent) -> credentials.write().accept(login, Optional.empty()));
        OwnedEntries<Login, Boolean> logins = new OwnedEntries<>(round, mechanisms, there, here);
        logins.adopt(login -> false);
        logins.prune(login -> true);
    }

    private void delete(String user, EntryType<Login, ScramCredential> credentials) {
        for (ScramMechanism mechanism : round.image().users().of(user).keySet()) {
            credentials.write().accept(new Login(user, mechanism), Optional.empty());
        }
        round.target()
                .forget(
                        Stream.of(ScramMechanism.values())
                                .map(mechanism -> MirrorNotes.mechanism(user, mechanism))
                                .toList());
    }

    /** The operator must not be locked out. */
    private Set<String> superUsers() {
        return round.local().accessSettings().superUsers().orElseThrow().stream()
                .map(Principal::name)
                .collect(Collectors.toSet());
    }

    /** The users of SASL/PLAIN are in the brokers' files, so only their ACLs show them. */
    private Stream<String> plainUsers() {
        if (!round.source().file().find("sasl.mechanism").equals(Optional.of("PLAIN"))) {
            return Stream.empty();
        }
        return round.reads().acls().stream()
                .flatMap(acls -> acls.bindings().stream())
                .filter(acl -> acl.permission() == AclPermission.ALLOW)
                .map(acl -> acl.principal().name())
                .filter(user -> !user.equals("*") && !user.equals(Principal.ANONYMOUS.name()));
    }

    private void copy(ClusterBackup.Rules rules) {
        Map<Login, ScramCredential> source = new LinkedHashMap<>();
        rules.credentials()
                .forEach(one ->
                        source.put(
                                new Login(one.user(), one.credential().mechanism()),
                                one.credential()));
        Map<Login, ScramCredential> local = AccessEntries.credentialsIn(round.image());
        Set<String> sourceUsers =
                source.keySet().stream().map(Login::user).collect(Collectors.toSet());
        Set<String> superUsers = superUsers();
        OwnedEntries<Login, ScramCredential> logins =
                new OwnedEntries<>(
                        round,
                        new AccessEntries(round.target(), MirrorScope.of(round, List.of()))
                                .credentials(),
                        source,
                        local);
        logins.adopt(login ->
                !superUsers.contains(login.user())
                        && takeover.covers(sourceUsers.contains(login.user())));
        // One user must not end up with this cluster's password and the source's.
        Set<String> ownUsers =
                local.keySet().stream()
                        .filter(login -> !logins.isOwned(login))
                        .map(Login::user)
                        .collect(Collectors.toSet());
        logins.copy(login -> !ownUsers.contains(login.user()) || local.containsKey(login));
        logins.prune(login -> true);
    }
}
