package io.kq.client.admin;

import java.util.List;

/**
 * What became of new ACLs.
 *
 * @param count those that were not there before
 * @param warnings for a person
 */
public record AclsCreated(int count, List<String> warnings) {

    public AclsCreated {
        warnings = List.copyOf(warnings);
    }
}
