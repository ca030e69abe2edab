package io.kq.metadata.decision;

import io.kq.metadata.record.SignOut;

/**
 * Records that a user has signed out of single sign-on, which revokes their ID tokens. Returns
 * whether anything changed. Errors: LIMIT_EXCEEDED, UPGRADE_NEEDED.
 */
public record StoreSignOut(SignOut signOut) implements MetadataOperation<Boolean> {
    @Override
    public <T> T accept(Visitor<T> visitor) {
        return visitor.onStoreSignOut(this);
    }
}
