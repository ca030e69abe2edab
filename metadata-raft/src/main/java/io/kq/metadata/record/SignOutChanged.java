package io.kq.metadata.record;

/** A user's last sign-out was stored, or removed after it expired. */
public record SignOutChanged(SignOut signOut, boolean present)
        implements MetadataRecord.UserRecord {
    @Override
    public <R> R accept(RecordVisitor<R> visitor) {
        return visitor.onSignOutChanged(this);
    }
}
