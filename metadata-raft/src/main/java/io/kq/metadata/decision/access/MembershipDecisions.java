package io.kq.metadata.decision.access;

import io.kq.metadata.decision.AlterMemberships;
import io.kq.metadata.decision.CopiedGrants;
import io.kq.metadata.decision.Decision;
import io.kq.metadata.image.MetadataImage;
import io.kq.metadata.record.MembershipChanged;
import io.kq.metadata.record.MetadataRecord;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.acl.UserMembership;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;

/** Adds users to groups and removes them. Pure. */
public final class MembershipDecisions {
    private MembershipDecisions() {}

    /** Checks all changes, then applies those that differ. Replies with their number. */
    public static Decision<Integer> alter(
            AlterMemberships operation, MetadataImage image, AccessLimit limit) {
        Set<UserMembership> added = new TreeSet<>(operation.added());
        Set<UserMembership> removed = new TreeSet<>(operation.removed());
        int count = added.size() + removed.size();
        if (count > AclDecisions.BINDINGS_MAX) {
            throw new RejectedException(
                    ErrorCode.INVALID_ARGUMENT,
                    String.format(
                            Locale.ROOT,
                            "The request changes %s memberships; the maximum is %s.",
                            count,
                            AclDecisions.BINDINGS_MAX));
        }
        Set<UserMembership> present = image.acls().groups().memberships();
        List<MetadataRecord> records = new ArrayList<>();
        for (UserMembership one : removed) {
            if (added.contains(one)) {
                throw new RejectedException(
                        ErrorCode.INVALID_ARGUMENT,
                        String.format(
                                Locale.ROOT,
                                "User '%s' is both added to and removed from group '%s'.",
                                one.user(),
                                one.group()));
            }
            // Succeeding on a misspelt name would leave the real user its access.
            if (!present.contains(one)) {
                throw new RejectedException(
                        ErrorCode.RESOURCE_NOT_FOUND,
                        String.format(
                                Locale.ROOT,
                                "User '%s' is not a stored member of group '%s'.",
                                one.user(),
                                one.group()));
            }
            records.add(new MembershipChanged(one, false));
        }
        added.removeIf(present::contains);
        added.forEach(one -> records.add(new MembershipChanged(one, true)));
        limit.check("ACLs and memberships", image.acls().size(), added.size() - removed.size());
        CopiedGrants.check(records, image);
        return operation.validateOnly()
                ? Decision.nothing(records.size())
                : Decision.of(records, records.size());
    }
}
