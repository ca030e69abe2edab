package io.kq.metadata.group;

import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;

/** The error for a request that names a group of another type. */
final class GroupTypes {
    private GroupTypes() {}

    /** As in Kafka, there is then no group of the wanted type. */
    static RejectedException mismatch(String groupId, String actual, String wanted) {
        return new RejectedException(
                        ErrorCode.GROUP_NOT_FOUND,
                        "Group '"
                                + groupId
                                + "' is a "
                                + actual
                                + " group, not a "
                                + wanted
                                + " group. Use another group id, or delete the group.")
                .with("group_type", actual);
    }
}
