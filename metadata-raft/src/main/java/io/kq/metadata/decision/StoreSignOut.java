package io.kq.metadata.decision;

import io.kq.metadata.record.SignOut;

/**
 * Stores a sign-out, and returns whether anything changed. Errors: LIMIT_EXCEEDED, UPGRADE_NEEDED.
 */
public record StoreSignOut(SignOut signOut) implements MetadataOperation<Boolean> {
    @Override
    public <T> T accept(Visitor<T> visitor) {
        return visitor.onStoreSignOut(this);
    }
}
