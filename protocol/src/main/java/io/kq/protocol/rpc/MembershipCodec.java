package io.kq.protocol.rpc;

import io.kq.protocol.acl.UserMembership;
import io.kq.v1.Membership;
import java.util.Collection;
import java.util.List;

/** Memberships in user groups as {@code kq.v1} messages. Any thread. */
public final class MembershipCodec {
    private MembershipCodec() {}

    public static List<Membership> toProto(Collection<UserMembership> memberships) {
        return memberships.stream()
                .map(one ->
                        Membership.newBuilder().setGroup(one.group()).setUser(one.user()).build())
                .toList();
    }

    public static List<UserMembership> fromProto(List<Membership> memberships) {
        return memberships.stream()
                .map(one -> new UserMembership(one.getGroup(), one.getUser()))
                .toList();
    }
}
