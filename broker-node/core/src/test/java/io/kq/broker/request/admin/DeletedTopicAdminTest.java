package io.kq.broker.request.admin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kq.broker.request.Resource;
import io.kq.broker.request.TestPolicy;
import io.kq.metadata.decision.RestoreTopic;
import io.kq.protocol.acl.AclOperation;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class DeletedTopicAdminTest {

    private final ScriptedNode node = new ScriptedNode();
    private final TestPolicy policy = new TestPolicy(node.clock());

    private CompletableFuture<UUID> restoreAs(String name) {
        return node.admin
                .deletedTopics()
                .restore(
                        policy.context("eve"),
                        new UUID(1, 1),
                        new RestoreTopic("salaries", Optional.empty(), name, 0, Map.of()));
    }

    @Test
    void restoreUnderNewNameNeedsReadOnOldNameAndAuditsBoth() {
        UUID restored = node.metadata.topic("mine", Map.of(), 0);
        node.responder(call -> call.response().complete(restored));
        policy.allow("eve", AclOperation.ALL, Resource.topic("mine"));
        assertThatThrownBy(() -> restoreAs("mine").join()).hasMessageContaining("salaries");
        policy.allow("eve", AclOperation.DELETE, Resource.topic("salaries"));
        assertThatThrownBy(() -> restoreAs("mine").join()).hasMessageContaining("salaries");
        assertThat(node.calls).isEmpty();

        policy.allow("eve", AclOperation.READ, Resource.topic("salaries"));

        assertThat(restoreAs("mine")).isCompletedWithValue(restored);
        assertThat(policy.auditLines()).last().asString().contains("eve", "salaries", "mine");
    }
}
