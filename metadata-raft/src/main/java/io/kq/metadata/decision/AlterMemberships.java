package io.kq.metadata.decision;

import io.kq.protocol.acl.UserMembership;
import java.util.List;

/**
 * Adds users to the user groups that ACLs can name, and removes them, atomically. Returns the
 * number of changes.
 */
public record AlterMemberships(
        List<UserMembership> added, List<UserMembership> removed, boolean validateOnly)
        implements MetadataOperation<Integer> {

    public AlterMemberships {
        added = List.copyOf(added);
        removed = List.copyOf(removed);
    }

    @Override
    public <T> T accept(Visitor<T> visitor) {
        return visitor.onAlterMemberships(this);
    }
}
