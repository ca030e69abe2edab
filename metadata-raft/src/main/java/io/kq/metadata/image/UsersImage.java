package io.kq.metadata.image;

import io.kq.metadata.record.DecoySecret;
import io.kq.metadata.record.MetadataRecord;
import io.kq.metadata.record.MetadataRecord.DecoySecretCreated;
import io.kq.metadata.record.MetadataRecord.ScramCredentialChanged;
import io.kq.metadata.record.SignOut;
import io.kq.metadata.record.SignOutChanged;
import io.kq.protocol.scram.ScramCredential;
import io.kq.protocol.scram.ScramMechanism;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.pcollections.PSortedMap;
import org.pcollections.TreePMap;

/**
 * The users who can log in with a password (SCRAM), and those who have signed out of single
 * sign-on.
 *
 * @param byName the credentials by user name; each user has at least one
 * @param decoySecret the key from which nodes derive fake SCRAM salts for unknown users, so that a
 *     client cannot tell which users exist; empty below {@code metadata.version} 7
 * @param signOuts the last sign-out of each user
 */
public record UsersImage(
        PSortedMap<String, PSortedMap<ScramMechanism, ScramCredential>> byName,
        Optional<DecoySecret> decoySecret,
        PSortedMap<String, SignOut> signOuts) {

    public static final UsersImage EMPTY =
            new UsersImage(TreePMap.empty(), Optional.empty(), TreePMap.empty());

    /** Returns the user's credentials by mechanism, which are empty for an unknown user. */
    public Map<ScramMechanism, ScramCredential> of(String user) {
        return byName.getOrDefault(user, TreePMap.empty());
    }

    /** Applies the record. Returns this instance if it changes nothing. */
    UsersImage with(ScramCredentialChanged record) {
        PSortedMap<ScramMechanism, ScramCredential> old =
                byName.getOrDefault(record.user(), TreePMap.empty());
        PSortedMap<ScramMechanism, ScramCredential> changed =
                record.credential()
                        .map(credential -> old.plus(record.mechanism(), credential))
                        .orElseGet(() -> old.minus(record.mechanism()));
        if (changed.equals(old)) {
            return this;
        }
        return new UsersImage(
                changed.isEmpty()
                        ? byName.minus(record.user())
                        : byName.plus(record.user(), changed),
                decoySecret,
                signOuts);
    }

    UsersImage with(SignOutChanged record) {
        String user = record.signOut().user();
        return new UsersImage(
                byName,
                decoySecret,
                record.present() ? signOuts.plus(user, record.signOut()) : signOuts.minus(user));
    }

    /** Whether a sign-out has revoked the user's ID token that was issued at this time. */
    public boolean hasSignedOut(String user, long issuedAtMillis) {
        SignOut last = signOuts.get(user);
        return last != null && issuedAtMillis <= last.issuedAtMillis();
    }

    /** Returns the snapshot records for the decoy secret and the credentials. */
    Stream<MetadataRecord> toRecords() {
        return Stream.concat(decoySecret.stream().map(DecoySecretCreated::new), credentials());
    }

    private Stream<ScramCredentialChanged> credentials() {
        return byName.entrySet().stream()
                .flatMap(user ->
                        user.getValue().values().stream()
                                .map(credential ->
                                        ScramCredentialChanged.of(user.getKey(), credential)));
    }
}
