package io.kq.protocol.acl;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.TreeSet;

/** The stored memberships of users in groups. Immutable and thread-safe. */
public final class UserGroups {

    public static final UserGroups NONE = new UserGroups(List.of());

    private final NavigableSet<UserMembership> memberships;
    private final Map<String, List<Principal>> byUser = new HashMap<>();

    public UserGroups(Collection<UserMembership> memberships) {
        this.memberships = Collections.unmodifiableNavigableSet(new TreeSet<>(memberships));
        for (UserMembership one : this.memberships) {
            byUser.computeIfAbsent(one.user(), first -> new ArrayList<>(1))
                    .add(Principal.group(one.group()));
        }
    }

    /** All memberships, sorted by group and user. */
    public NavigableSet<UserMembership> memberships() {
        return memberships;
    }

    List<Principal> of(Principal user) {
        return byUser.getOrDefault(user.name(), List.of());
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof UserGroups that && memberships.equals(that.memberships);
    }

    @Override
    public int hashCode() {
        return memberships.hashCode();
    }
}
