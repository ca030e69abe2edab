package io.kq.metadata.decision.access;

import io.kq.metadata.decision.AlterScramCredentials;
import io.kq.metadata.decision.Decision;
import io.kq.metadata.decision.Turn;
import io.kq.metadata.image.MetadataImage;
import io.kq.metadata.record.Capability;
import io.kq.metadata.record.DecoySecret;
import io.kq.metadata.record.MetadataRecord;
import io.kq.metadata.record.MetadataRecord.DecoySecretCreated;
import io.kq.metadata.record.MetadataRecord.ScramCredentialChanged;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.scram.ScramCredential;
import io.kq.protocol.scram.ScramMechanism;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Sets and deletes the SCRAM credentials of a user. Pure. */
public final class UserDecisions {

    private UserDecisions() {}

    /** Whether a cluster that was upgraded or restored has users to hide, and no secret for it. */
    public static boolean needsDecoySecret(MetadataImage image) {
        return image.users().decoySecret().isEmpty()
                && !image.users().byName().isEmpty()
                && image.cluster().supports(Capability.DECOY_SECRET);
    }

    /** Creates that secret, if it is still needed. */
    public static Decision<Boolean> createDecoySecret(MetadataImage image, Turn turn) {
        return needsDecoySecret(image)
                ? Decision.of(
                        List.of(new DecoySecretCreated(new DecoySecret(turn.random().nextUuid()))),
                        true)
                : Decision.nothing(false);
    }

    /**
     * Whether the cluster is known never to have had a user. The decoy secret is created with the
     * first one and outlives it, so deleting all users does not bring the first ones back.
     */
    public static boolean acceptsFirstUsers(MetadataImage image) {
        return image.users().decoySecret().isEmpty()
                && image.users().byName().isEmpty()
                && image.cluster().supports(Capability.DECOY_SECRET);
    }

    /** Creates all of these users at once, if the cluster {@link #acceptsFirstUsers}. */
    public static Decision<Boolean> createFirstUsers(
            Map<String, List<ScramCredential>> users, MetadataImage image, Turn turn) {
        if (users.isEmpty() || !acceptsFirstUsers(image)) {
            return Decision.nothing(false);
        }
        List<MetadataRecord> records = new ArrayList<>();
        users.forEach((user, credentials) ->
                credentials.forEach(one -> records.add(ScramCredentialChanged.of(user, one))));
        records.add(new DecoySecretCreated(new DecoySecret(turn.random().nextUuid())));
        return Decision.of(records, true);
    }

    /** Checks all changes, then applies those that differ. Replies with their number. */
    public static Decision<Integer> alter(
            AlterScramCredentials operation, MetadataImage image, AccessLimit limit) {
        String user = operation.user();
        Map<ScramMechanism, ScramCredential> present = image.users().of(user);
        List<MetadataRecord> records = new ArrayList<>();
        operation
                .changes()
                .forEach((mechanism, credential) -> {
                    Optional<ScramCredential> old = Optional.ofNullable(present.get(mechanism));
                    if (credential.isEmpty() && old.isEmpty()) {
                        throw new RejectedException(
                                ErrorCode.RESOURCE_NOT_FOUND,
                                "User '"
                                        + user
                                        + "' has no "
                                        + mechanism.saslName()
                                        + " credential.");
                    }
                    credential
                            .flatMap(ScramCredential::problem)
                            .ifPresent(problem -> {
                                throw new RejectedException(
                                        ErrorCode.UNACCEPTABLE_CREDENTIAL, problem);
                            });
                    if (!credential.equals(old)) {
                        records.add(new ScramCredentialChanged(user, mechanism, credential));
                    }
                });
        boolean isNew = present.isEmpty() && !records.isEmpty();
        limit.check("users", image.users().byName().size(), isNew ? 1 : 0);
        return operation.validateOnly()
                ? Decision.nothing(records.size())
                : Decision.of(records, records.size());
    }
}
