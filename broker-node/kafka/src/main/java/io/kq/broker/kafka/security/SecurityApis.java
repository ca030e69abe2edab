package io.kq.broker.kafka.security;

import io.kq.broker.kafka.ApiHandler;
import io.kq.broker.request.admin.Propagation;
import io.kq.broker.request.security.SecurityAdmin;
import java.util.List;

/** The Kafka APIs that administer access control. */
public final class SecurityApis {

    private SecurityApis() {}

    /** The handlers for ACLs, quotas and SCRAM users. */
    public static List<ApiHandler<?>> of(SecurityAdmin admin, Propagation propagation) {
        return List.of(
                new PropagatedChange<>(new CreateAclsHandler(admin), propagation),
                new DescribeAclsHandler(admin),
                new PropagatedChange<>(new DeleteAclsHandler(admin), propagation),
                new DescribeClientQuotasHandler(admin),
                new PropagatedChange<>(new AlterClientQuotasHandler(admin), propagation),
                new DescribeUserScramCredentialsHandler(admin),
                new PropagatedChange<>(new AlterUserScramCredentialsHandler(admin), propagation));
    }
}
