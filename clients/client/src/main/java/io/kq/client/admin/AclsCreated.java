package io.kq.client.admin;

import java.util.List;

/**
 * The result of creating ACLs.
 *
 * @param count the number of ACLs that did not exist before
 * @param warnings human-readable warnings
 */
public record AclsCreated(int count, List<String> warnings) {

    public AclsCreated {
        warnings = List.copyOf(warnings);
    }
}
