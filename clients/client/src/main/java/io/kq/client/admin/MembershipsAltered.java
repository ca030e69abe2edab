package io.kq.client.admin;

import java.util.List;

/**
 * The result of a change of user groups.
 *
 * @param changedCount the memberships that were added or removed
 * @param warnings why the memberships have no effect on the node that responded
 */
public record MembershipsAltered(int changedCount, List<String> warnings) {

    public MembershipsAltered {
        warnings = List.copyOf(warnings);
    }
}
