/**
 * ACLs, with Kafka's model and names. {@link io.kq.protocol.acl.AclBinding} is one ACL, and {@link
 * io.kq.protocol.acl.AclRules} evaluates a set of them. The types are immutable and thread-safe.
 * May import {@code io.kq.protocol}.
 */
@NullMarked
package io.kq.protocol.acl;

import org.jspecify.annotations.NullMarked;
