package io.kq.broker.request;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.acl.AclOperation;
import io.kq.protocol.acl.ResourceType;
import io.kq.protocol.quota.QuotaKind;
import io.kq.runtime.ManualClock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class RequestContextTest {

    private static final Resource ORDERS = Resource.topic("orders");
    private static final Change DELETION = Change.of(Operation.DELETE_TOPICS, List.of(ORDERS));

    private final ManualClock clock = new ManualClock();
    private final TestPolicy node = new TestPolicy(clock);
    private final RequestContext alice = node.context("alice");

    @Test
    void aDenialNamesItsResourceTypeAndIsAuditedAndCounted() {
        node.allow("alice", AclOperation.READ, Resource.group("billing"));
        assertThat(alice.check(Operation.COMMIT_OFFSETS, Resource.group("billing"))).isEmpty();
        RejectedException denied = alice.check(Operation.COMMIT_OFFSETS, ORDERS).orElseThrow();

        assertThat(denied).hasMessage("User:alice may not READ topic 'orders'.");
        assertThat(Denial.resourceType(denied)).contains(ResourceType.TOPIC);
        assertThat(node.auditLines())
                .singleElement()
                .asString()
                .contains("denied", "User:alice", "10.0.0.7", "kafka/Test", "topic:orders");
        assertThat(node.policy().record().denied()).isEqualTo(Map.of("READ", 1L));
    }

    @Test
    void filteringIsNotAudited() {
        assertThat(alice.mayDescribe(ORDERS)).isFalse();
        assertThat(alice.allows(Operation.CREATE_TOPICS, ORDERS)).isFalse();
        assertThat(alice.authorizedOperations(ORDERS)).isEmpty();
        assertThat(node.auditLines()).isEmpty();
    }

    @ParameterizedTest
    @EnumSource(Operation.class)
    void everyPermissionIsDeniedWithoutAnAclAndBeforeAuthentication(Operation operation) {
        RequestContext early = node.policy().unauthenticated(TestPolicy.origin(TestPolicy.ROOT));
        for (Permission permission : operation.permissions()) {
            Resource resource =
                    permission.type() == ResourceType.CLUSTER
                            ? Resource.CLUSTER
                            : new Resource(permission.type(), "x");
            assertThat(permission.type().operations()).contains(permission.operation());
            assertThat(alice.check(operation, resource)).isPresent();
            assertThat(early.check(operation, resource)).isPresent();
            assertThat(node.context(TestPolicy.ROOT).check(operation, resource)).isEmpty();
        }
    }

    @Test
    void aProducerIdNeedsWriteOnSomeTopicOrIdempotentWrite() {
        assertThatThrownBy(() -> alice.require(Operation.INIT_PRODUCER))
                .hasMessage("User:alice may not WRITE any topic.");
        node.allow("alice", AclOperation.WRITE, ORDERS)
                .allow("bob", AclOperation.IDEMPOTENT_WRITE, Resource.CLUSTER);
        alice.require(Operation.INIT_PRODUCER);
        node.context("bob").require(Operation.INIT_PRODUCER);
    }

    @Test
    void authorizedOperationsIncludeImpliedOnes() {
        node.allow("alice", AclOperation.WRITE, ORDERS);
        assertThat(alice.authorizedOperations(ORDERS))
                .containsExactlyInAnyOrder(AclOperation.WRITE, AclOperation.DESCRIBE);
    }

    @Test
    void allOnAGroupGrantsEveryOperationThatKafkaDefinesForGroups() {
        node.allow("alice", AclOperation.ALL, Resource.group("billing"));
        assertThat(alice.authorizedOperations(Resource.group("billing")))
                .containsExactlyInAnyOrder(
                        AclOperation.READ,
                        AclOperation.DELETE,
                        AclOperation.DESCRIBE,
                        AclOperation.DESCRIBE_CONFIGS,
                        AclOperation.ALTER_CONFIGS);
    }

    @Test
    void aPermitFollowsTheAcls() {
        node.allow("alice", AclOperation.READ, ORDERS);
        Permit permit = alice.permit(Operation.FETCH, ORDERS);
        permit.require();
        node.revoke("alice", AclOperation.READ, ORDERS);
        assertThatThrownBy(permit::require).hasMessageContaining("may not READ");
    }

    @Test
    void aDebtOutlivesItsRequest() {
        node.quota("alice", QuotaKind.PRODUCER_BYTE_RATE, 1000);
        assertThat(alice.charge(Operation.PRODUCE, 3000)).isEqualTo(Duration.ofSeconds(2));
        assertThat(node.context("alice").charge(Operation.PRODUCE, 0))
                .isEqualTo(Duration.ofSeconds(2));
        assertThat(alice.charge(Operation.FETCH, 1 << 30)).isZero();
        assertThat(node.context("bob").charge(Operation.PRODUCE, 1 << 30)).isZero();
        clock.advance(Duration.ofSeconds(2));
        assertThat(alice.charge(Operation.PRODUCE, 0)).isZero();
    }

    @Test
    void aChangeIsAuditedWithItsOutcomeEvenIfTheCallerGivesUp() {
        CompletableFuture<String> slow = new CompletableFuture<>();
        alice.audited(DELETION, () -> slow).cancel(false);
        slow.complete("done");
        CompletableFuture<String> failed =
                alice.audited(
                        DELETION,
                        () -> {
                            throw new RejectedException(ErrorCode.TOPIC_NOT_FOUND, "gone");
                        });
        var unused = alice.audited(DELETION, () -> slow, done -> List.of(Change.OK, "NO_LEADER"));
        unused =
                alice.audited(
                        new Change(Operation.DELETE_TOPICS, List.of(ORDERS), () -> "", true),
                        () -> slow);

        assertThat(failed).isCompletedExceptionally();
        assertThat(node.auditLines())
                .extracting(line -> line.replaceAll(".*result\":\"|\"}", ""))
                .containsExactly("OK", "TOPIC_NOT_FOUND", "OK,NO_LEADER");
    }

    @Test
    void whatAListenerAccountsForIsNotAuditedOrChargedAgain() {
        node.quota("alice", QuotaKind.PRODUCER_BYTE_RATE, 1);
        ListenerRole gate =
                new ListenerRole() {
                    @Override
                    public RejectedException present(Denial denial) {
                        return denial.rejection();
                    }

                    @Override
                    public boolean accountsFor(Operation operation) {
                        return operation != Operation.CREATE_TOPICS;
                    }
                };
        RequestContext gated = node.policy().context(TestPolicy.origin("alice"), false, gate);
        CompletableFuture<String> done = CompletableFuture.completedFuture("");

        assertThat(gated.charge(Operation.PRODUCE, 1000)).isZero();
        assertThat(alice.charge(Operation.PRODUCE, 0)).isZero();
        assertThat(gated.audited(DELETION, () -> done)).isCompleted();
        assertThat(gated.audited(Change.of(Operation.CREATE_TOPICS, List.of(ORDERS)), () -> done))
                .isCompleted();
        assertThat(node.auditLines()).singleElement().asString().contains("CREATE");
    }

    @Test
    void aNodeCertificateBypassesAclsButNotTheAuditLog() {
        RequestContext operator =
                node.policy().context(TestPolicy.origin("kq node 0"), true, ListenerRole.PLAIN);
        assertThat(operator.check(Operation.DELETE_TOPICS, ORDERS)).isEmpty();
        assertThat(operator.audited(DELETION, () -> CompletableFuture.completedFuture("")))
                .isCompleted();
        assertThat(node.auditLines()).hasSize(1);
    }

    @Test
    void aTimeoutOnlyShortensTheDeadline() {
        Duration minute = Duration.ofMinutes(1);
        assertThat(alice.timeLeft(minute)).isEqualTo(minute);
        RequestContext timed =
                alice.withTimeout(Duration.ofSeconds(5))
                        .withTimeout(Duration.ofSeconds(Long.MAX_VALUE));
        clock.advance(Duration.ofSeconds(2));
        assertThat(timed.timeLeft(minute)).isEqualTo(Duration.ofSeconds(3));
        assertThat(alice.withTimeout(Duration.ofMillis(-1)).timeLeft(minute)).isZero();
    }

    @Test
    void threadTimeBeyondTenSecondsOfTheQuotaThrottlesForAtMostASecond() {
        node.quota("alice", QuotaKind.REQUEST_PERCENTAGE, 0.5);
        try (RequestTime time = alice.requestTime()) {
            long begun = time.begin();
            time.charge(Duration.ofMillis(50).toNanos());
            assertThat(time.throttle()).isZero();
            clock.advance(Duration.ofMillis(2));
            time.end(begun);
            assertThat(time.throttle()).isBetween(Duration.ofMillis(397), Duration.ofMillis(399));

            time.charge(Duration.ofHours(1).toNanos());
            assertThat(time.throttle()).isEqualTo(Duration.ofSeconds(1));
            clock.advance(Duration.ofSeconds(11));
            assertThat(time.throttle()).isZero();
        }
    }

    @Test
    void aMutationOfAnySizePassesWhileNothingIsOwed() {
        node.quota("alice", QuotaKind.CONTROLLER_MUTATION_RATE, 2);
        MutationQuota quota = alice.mutations();
        assertThat(quota.reserve(1_000_000)).isEmpty();
        quota.refund(1_000_000, new RejectedException(ErrorCode.LIMIT_EXCEEDED, "too many"));

        assertThat(quota.reserve(30)).isEmpty();
        assertThat(quota.reserve(1).orElseThrow())
                .hasMessageContaining("controller_mutation_rate=2");
        assertThat(quota.throttle(true)).isEqualTo(Duration.ofSeconds(4));

        MutationQuota permissive = alice.withPermissiveMutations().mutations();
        assertThat(permissive.reserve(2)).isEmpty();
        assertThat(permissive.throttle(false)).isEqualTo(Duration.ofSeconds(5));
        clock.advance(Duration.ofSeconds(5));
        assertThat(quota.reserve(1)).isEmpty();
    }
}
