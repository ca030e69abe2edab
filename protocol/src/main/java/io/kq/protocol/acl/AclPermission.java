package io.kq.protocol.acl;

/** Whether an ACL allows or denies its operation. */
public enum AclPermission {
    ALLOW,
    /** Takes precedence over any {@link #ALLOW}. */
    DENY,
    /** Only in responses: a value of a later version. */
    UNKNOWN
}
