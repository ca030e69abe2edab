package io.kq.broker.request;

import io.kq.broker.access.AuditLog;
import io.kq.broker.access.Caller;
import io.kq.protocol.acl.AclOperation;
import io.kq.protocol.acl.ResourceType;
import java.util.Map;

/** Counts and audits failed authentications and denials on the client port. Any thread. */
public final class AccessRecord {

    private final AuditLog audit;
    private final ReasonCounts unauthenticated = new ReasonCounts();
    private final ReasonCounts denied = new ReasonCounts();
    private volatile boolean keysRefused;

    public AccessRecord(AuditLog audit) {
        this.audit = audit;
    }

    AuditLog audit() {
        return audit;
    }

    /**
     * Records a failed authentication.
     *
     * @param means the credential that failed, as the metric names it
     */
    public void unauthenticated(Caller caller, String method, String means, String why) {
        unauthenticated.add(means);
        audit.unauthenticated(caller, method, why);
    }

    /** Records a denial. */
    public void denied(
            Caller caller, String method, AclOperation operation, ResourceType type, String name) {
        denied.add(operation.name());
        audit.denied(caller, method, operation, new Resource(type, name).toString());
    }

    /** Records whether the last attempt to load the token signing keys failed. */
    public void keysRefused(boolean failed) {
        keysRefused = failed;
    }

    /** Whether the last attempt to load the token signing keys failed. */
    public boolean keysRefused() {
        return keysRefused;
    }

    /** Failed authentications, by credential. */
    public Map<String, Long> unauthenticated() {
        return unauthenticated.byReason();
    }

    /** Denials, by ACL operation. */
    public Map<String, Long> denied() {
        return denied.byReason();
    }
}
