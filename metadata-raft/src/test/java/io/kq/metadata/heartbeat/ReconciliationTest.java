package io.kq.metadata.heartbeat;

import static org.assertj.core.api.Assertions.assertThat;

import io.kq.metadata.group.GroupMember;
import io.kq.metadata.group.MemberInfo;
import io.kq.metadata.group.MemberInfo.Subscription;
import io.kq.metadata.group.MemberInfo.Timeouts;
import io.kq.protocol.TopicIdPartition;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class ReconciliationTest {
    private static final TopicIdPartition OWN = new TopicIdPartition(new UUID(1, 1), 0);
    private static final TopicIdPartition INVENTED = new TopicIdPartition(new UUID(2, 2), 7);
    private static final MemberInfo INFO =
            new MemberInfo("", "", "", new Subscription(Set.of("t"), ""), "", new Timeouts(1, 2));
    private static final GroupMember MEMBER =
            GroupMember.of("m", INFO, 1, 1, Map.of(OWN, 1), Map.of());

    private final Reconciliation reconciliation = Reconciliation.ofResumedMember(topic -> true);

    @Test
    void inventedClaimsAreNotKept() {
        reconciliation.reported(MEMBER, Set.of(OWN, INVENTED));

        assertThat(reconciliation).extracting("held", "reported").containsOnly(Set.of(OWN));
    }

    @Test
    void theAssignmentIsRepeatedWhileTheReportHasOtherClaims() {
        assertThat(reconciliation.send(MEMBER, false)).contains(Set.of(OWN));

        reconciliation.reported(MEMBER, Set.of(OWN, INVENTED));
        assertThat(reconciliation.send(MEMBER, false)).contains(Set.of(OWN));

        reconciliation.reported(MEMBER, Set.of(OWN));
        assertThat(reconciliation.send(MEMBER, false)).isEmpty();
    }
}
