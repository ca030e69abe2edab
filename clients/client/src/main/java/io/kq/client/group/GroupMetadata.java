package io.kq.client.group;

/**
 * The consumer on whose behalf a transaction sends offsets. The group rejects them unless this
 * member has owned their partitions ever since {@code memberEpoch}.
 */
public record GroupMetadata(String groupId, String memberId, int memberEpoch) {

    /** For a consumer that chooses its own partitions. The group must have no members. */
    public static GroupMetadata withoutMember(String groupId) {
        return new GroupMetadata(groupId, "", -1);
    }
}
