package io.kq.metadata.record;

import io.kq.protocol.acl.UserMembership;

/** A user was added to a group, or removed from it. */
public record MembershipChanged(UserMembership membership, boolean present)
        implements MetadataRecord.UserRecord {
    @Override
    public <R> R accept(RecordVisitor<R> visitor) {
        return visitor.onMembershipChanged(this);
    }
}
