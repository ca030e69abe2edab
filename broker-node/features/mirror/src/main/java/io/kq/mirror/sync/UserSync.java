package io.kq.mirror.sync;

import io.kq.metadata.decision.AlterScramCredentials;
import io.kq.metadata.image.UsersImage;
import io.kq.mirror.source.SourceException;
import io.kq.protocol.acl.AclPermission;
import io.kq.protocol.acl.Principal;
import io.kq.protocol.backup.ClusterBackup;
import io.kq.protocol.mirror.MirrorNotes;
import io.kq.protocol.scram.ScramCredential;
import io.kq.protocol.scram.ScramMechanism;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Copies the SCRAM credentials of a kq source. Kafka does not return them, so only the deletion of
 * its users and of their mechanisms is followed.
 */
record UserSync(Round round, Takeover takeover) {

    private record Login(String user, ScramMechanism mechanism) {
        MirrorNotes.Key<Boolean> credentialNote() {
            return MirrorNotes.credential(user, mechanism);
        }

        /** Unlike the credential's note, it does not let the mirror replace the password. */
        MirrorNotes.Key<Boolean> mechanismNote() {
            return MirrorNotes.mechanism(user, mechanism);
        }
    }

    void sync() {
        round.reads().exported().ifPresentOrElse(this::copy, this::followNames);
    }

    private void followNames() {
        UsersImage local = round.target().image().users();
        Map<String, Set<ScramMechanism>> source;
        try {
            source = round.source().admin().users();
            Stream.concat(source.keySet().stream(), plainUsers())
                    .sorted()
                    .filter(user -> local.of(user).isEmpty())
                    .map(
                            user ->
                                    "User '"
                                            + user
                                            + "' cannot log in here. Use 'kq cluster import' or 'kq"
                                            + " users create'.")
                    .forEach(round.report()::warn);
        } catch (SourceException e) {
            round.report().warn(e.getMessage());
            return;
        }
        Set<String> superUsers = superUsers();
        OwnedEntries<String, Boolean> users =
                new OwnedEntries<>(
                        round,
                        OwnedEntries.present(source.keySet().stream()),
                        OwnedEntries.present(
                                local.byName().keySet().stream()
                                        .filter(user -> !superUsers.contains(user))),
                        MirrorNotes::user,
                        user -> "User '" + user + "'",
                        (user, absent) -> delete(user));
        // Nothing is taken over: a user whom the source never listed may log in there in another
        // way.
        users.adopt(user -> false);
        users.prune(user -> true);
        followMechanisms(source, superUsers);
    }

    /** Each mechanism has a password of its own, which can be revoked while its user stays. */
    private void followMechanisms(Map<String, Set<ScramMechanism>> source, Set<String> superUsers) {
        UsersImage local = round.target().image().users();
        Map<Login, Boolean> there = new LinkedHashMap<>();
        Map<Login, Boolean> here = new LinkedHashMap<>();
        source.forEach(
                (user, mechanisms) -> {
                    if (!superUsers.contains(user)) {
                        mechanisms.forEach(one -> there.put(new Login(user, one), true));
                        local.of(user)
                                .keySet()
                                .forEach(one -> here.put(new Login(user, one), true));
                    }
                });
        OwnedEntries<Login, Boolean> logins =
                new OwnedEntries<>(
                        round,
                        there,
                        here,
                        Login::mechanismNote,
                        UserSync::name,
                        (login, absent) -> write(login, Optional.empty()));
        logins.adopt(login -> false);
        logins.prune(login -> true);
    }

    private void delete(String user) {
        round.target()
                .image()
                .users()
                .of(user)
                .keySet()
                .forEach(mechanism -> write(new Login(user, mechanism), Optional.empty()));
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
                .forEach(
                        one ->
                                source.put(
                                        new Login(one.user(), one.credential().mechanism()),
                                        one.credential()));
        Map<Login, ScramCredential> local = new LinkedHashMap<>();
        for (var user : round.target().image().users().byName().entrySet()) {
            user.getValue()
                    .forEach(
                            (mechanism, one) ->
                                    local.put(new Login(user.getKey(), mechanism), one));
        }
        Set<String> sourceUsers =
                source.keySet().stream().map(Login::user).collect(Collectors.toSet());
        Set<String> superUsers = superUsers();
        OwnedEntries<Login, ScramCredential> logins =
                new OwnedEntries<>(
                        round, source, local, Login::credentialNote, UserSync::name, this::write);
        logins.adopt(
                login ->
                        !superUsers.contains(login.user())
                                && takeover.covers(sourceUsers.contains(login.user())));
        // One user must not end up with this cluster's password and the source's.
        Set<String> ownUsers =
                local.keySet().stream()
                        .filter(login -> !round.target().has(login.credentialNote()))
                        .map(Login::user)
                        .collect(Collectors.toSet());
        logins.copy(login -> !ownUsers.contains(login.user()) || local.containsKey(login));
        logins.prune(login -> true);
    }

    private void write(Login login, Optional<ScramCredential> credential) {
        round.target()
                .submit(
                        new AlterScramCredentials(
                                login.user(), Map.of(login.mechanism(), credential), false));
    }

    private static String name(Login login) {
        return "The " + login.mechanism().saslName() + " credential of user '" + login.user() + "'";
    }
}
