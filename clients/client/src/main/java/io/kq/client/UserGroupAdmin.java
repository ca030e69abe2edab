package io.kq.client;

import io.kq.client.admin.MembershipsAltered;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.acl.UserMembership;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** The part of {@link KqAdmin} for the groups of users that ACLs name as {@code Group:NAME}. */
public interface UserGroupAdmin {

    /**
     * Adds and removes memberships atomically. Adding an existing one changes nothing. Fails with
     * RESOURCE_NOT_FOUND if a removed one does not exist, and with INVALID_ARGUMENT, LIMIT_EXCEEDED
     * or UPGRADE_NEEDED.
     */
    default CompletableFuture<MembershipsAltered> alterMemberships(
            Collection<UserMembership> added,
            Collection<UserMembership> removed,
            boolean validateOnly) {
        return CompletableFuture.failedFuture(unsupported());
    }

    /**
     * Lists the stored memberships, sorted by group and user. Memberships from token claims are not
     * stored.
     */
    default CompletableFuture<List<UserMembership>> listMemberships() {
        return CompletableFuture.failedFuture(unsupported());
    }

    private static RejectedException unsupported() {
        return new RejectedException(ErrorCode.UNSUPPORTED, "This KqAdmin has no user groups.");
    }
}
