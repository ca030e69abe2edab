package io.kq.metadata.decision;

import io.kq.protocol.scram.ScramCredential;
import io.kq.protocol.scram.ScramMechanism;
import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Changes the SCRAM credentials of one user atomically, and returns how many changed. Errors:
 * UNACCEPTABLE_CREDENTIAL, RESOURCE_NOT_FOUND, LIMIT_EXCEEDED, UPGRADE_NEEDED.
 *
 * @param changes the new credentials by mechanism. An empty value deletes that credential
 */
public record AlterScramCredentials(
        String user, Map<ScramMechanism, Optional<ScramCredential>> changes, boolean validateOnly)
        implements MetadataOperation<Integer> {
    public AlterScramCredentials {
        changes = Collections.unmodifiableMap(new TreeMap<>(changes));
    }

    @Override
    public <T> T accept(Visitor<T> visitor) {
        return visitor.onAlterScramCredentials(this);
    }
}
