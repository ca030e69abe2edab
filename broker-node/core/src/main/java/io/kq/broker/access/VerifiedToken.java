package io.kq.broker.access;

import io.kq.protocol.acl.Principal;
import java.util.List;

/**
 * A token that holds.
 *
 * @param issuedAtMillis 0 if it does not say
 * @param endsAtMillis from then on it does not; since the epoch
 */
public record VerifiedToken(
        Principal principal, List<Principal> groups, long issuedAtMillis, long endsAtMillis) {}
