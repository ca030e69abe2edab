package io.kq.mirror.sync;

import io.kq.client.ClientProperties;
import io.kq.client.KqAdmin;
import io.kq.metadata.decision.AlterScramCredentials;
import io.kq.metadata.image.UsersImage;
import io.kq.mirror.source.SourceException;
import io.kq.mirror.source.SourceFile;
import io.kq.protocol.acl.AclPermission;
import io.kq.protocol.acl.Principal;
import io.kq.protocol.mirror.MirrorNote;
import io.kq.protocol.scram.ScramCredential;
import io.kq.protocol.scram.ScramMechanism;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Copies the SCRAM credentials of a kq source. Kafka does not return them, so its users are only
 * listed.
 */
record UserSync(Round round) {

    private static final String COPY_USERS = "kq.copy.users";

    private record Login(String user, ScramMechanism mechanism) {}

    void sync() {
        if (round.source().file().find(COPY_USERS).map(Boolean::parseBoolean).orElse(false)) {
            copy();
            return;
        }
        try {
            UsersImage local = round.target().image().users();
            Stream.concat(round.source().admin().users().stream(), plainUsers())
                    .filter(user -> local.of(user).isEmpty())
                    .sorted()
                    .forEach(
                            user ->
                                    round.report()
                                            .warn(
                                                    "User '"
                                                            + user
                                                            + "' cannot log in here. Use 'kq"
                                                            + " cluster import' or 'kq users"
                                                            + " create'."));
        } catch (SourceException e) {
            round.report().warn(e.getMessage());
        }
    }

    /** The users of SASL/PLAIN are in the brokers' files, so only their ACLs show them. */
    private Stream<String> plainUsers() {
        if (!round.source().file().find("sasl.mechanism").equals(Optional.of("PLAIN"))) {
            return Stream.empty();
        }
        return round.source().admin().acls().stream()
                .flatMap(acls -> acls.bindings().stream())
                .filter(acl -> acl.permission() == AclPermission.ALLOW)
                .map(acl -> acl.principal().name())
                .filter(user -> !user.equals("*") && !user.equals(Principal.ANONYMOUS.name()));
    }

    private void copy() {
        Map<Login, ScramCredential> source = new HashMap<>();
        SourceFile file = round.source().file();
        try (KqAdmin admin =
                KqAdmin.open(
                        ClientProperties.of(file.properties())
                                .only(key -> !key.equals(COPY_USERS))
                                .client())) {
            round.target()
                    .await(admin.exportMetadata())
                    .rules()
                    .credentials()
                    .forEach(
                            one ->
                                    source.put(
                                            new Login(one.user(), one.credential().mechanism()),
                                            one.credential()));
        } catch (IllegalArgumentException e) {
            throw new SourceException("kq's own client cannot use " + file + ".");
        }
        Map<Login, ScramCredential> local = new HashMap<>();
        round.target()
                .image()
                .users()
                .byName()
                .forEach(
                        (user, credentials) ->
                                credentials.forEach(
                                        (mechanism, one) ->
                                                local.put(new Login(user, mechanism), one)));
        // One user must not end up with this cluster's password and the source's.
        Set<String> owned = round.target().noted(MirrorNote.Kind.USER);
        Set<String> ownUsers =
                local.keySet().stream()
                        .filter(login -> !owned.contains(name(login)))
                        .map(Login::user)
                        .collect(Collectors.toSet());
        source.keySet()
                .removeIf(login -> ownUsers.contains(login.user()) && !local.containsKey(login));
        new OwnedEntries<Login, ScramCredential>(
                        round,
                        MirrorNote.Kind.USER,
                        source,
                        local,
                        UserSync::name,
                        (login, credential) ->
                                round.target()
                                        .submit(
                                                new AlterScramCredentials(
                                                        login.user(),
                                                        Map.of(login.mechanism(), credential),
                                                        false)))
                .sync();
    }

    private static String name(Login login) {
        return "The " + login.mechanism().saslName() + " credential of user '" + login.user() + "'";
    }
}
