package io.kq.broker.rpc.access;

import io.kq.broker.access.AuditLog;
import io.kq.broker.access.Caller;
import io.kq.broker.request.AccessRecord;
import io.kq.protocol.acl.AclOperation;
import io.kq.protocol.acl.Principal;
import io.kq.protocol.acl.ResourceType;
import io.kq.runtime.Clock;

/** Refusals for whoever shows what was counted. */
public final class SampleRefusals {

    private SampleRefusals() {}

    /** One of each kind. */
    public static AccessRecord some() {
        AccessRecord refusals = new AccessRecord(new AuditLog(Clock.system()));
        Caller caller = new Caller(Principal.ANONYMOUS, "10.0.0.7", "", "", "");
        refusals.unauthenticated(caller, "m", "token", "it has ended");
        refusals.denied(caller, "m", AclOperation.WRITE, ResourceType.TOPIC, "t");
        return refusals;
    }
}
