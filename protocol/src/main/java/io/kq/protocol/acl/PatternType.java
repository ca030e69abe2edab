package io.kq.protocol.acl;

/** How a binding names resources. */
public enum PatternType {
    /** The one with this name; {@link AclBinding#ANY_NAME} stands for all. */
    LITERAL,
    /** All whose names begin so. */
    PREFIXED,
    /** Only in responses: a value of a later version. */
    UNKNOWN
}
