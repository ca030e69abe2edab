package io.kq.broker.access;

import io.kq.protocol.acl.Principal;
import java.util.Optional;

/** What a caller may be called: ACLs and the audit log go by it. */
public final class CallerName {

    private static final int LENGTH_MAX = 255;

    private CallerName() {}

    /** The user of this name; empty: nobody is called so. */
    public static Optional<Principal> of(String name) {
        if (name.isBlank()
                || name.length() > LENGTH_MAX
                || name.chars().anyMatch(Character::isISOControl)) {
            return Optional.empty();
        }
        Principal principal = new Principal(name);
        return principal.equals(Principal.ANYBODY) || principal.equals(Principal.ANONYMOUS)
                ? Optional.empty()
                : Optional.of(principal);
    }
}
