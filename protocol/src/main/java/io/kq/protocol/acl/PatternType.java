package io.kq.protocol.acl;

/** How an ACL's name matches resources. */
public enum PatternType {
    /** Matches the resource with exactly this name. {@link AclBinding#ANY_NAME} matches all. */
    LITERAL,
    /** Matches all resources whose names start with this prefix. */
    PREFIXED,
    /** Only in responses: a value of a later version. */
    UNKNOWN
}
