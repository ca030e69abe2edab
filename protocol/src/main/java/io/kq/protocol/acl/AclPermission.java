package io.kq.protocol.acl;

/** What a binding says about an operation. */
public enum AclPermission {
    ALLOW,
    /** Stronger than any {@link #ALLOW}. */
    DENY,
    /** Only in responses: a value of a later version. */
    UNKNOWN
}
