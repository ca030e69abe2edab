package io.kq.broker.request;

import io.kq.broker.access.AuditLog;
import io.kq.broker.access.Authorizer;
import io.kq.broker.access.Caller;
import io.kq.broker.quota.Spender;
import io.kq.protocol.RejectedException;
import io.kq.protocol.acl.AclClient;
import io.kq.protocol.acl.AclOperation;
import io.kq.protocol.acl.Principal;
import io.kq.protocol.acl.ResourceType;
import io.kq.protocol.quota.QuotaKind;
import io.kq.runtime.Clock;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Who sent a request, and the node's rules as they apply to that caller. Every operation takes one,
 * and uses it to authorize, charge and audit the request. Immutable; any thread; never blocks.
 *
 * <p>These rules apply once, on the node that the client connected to. A request that arrives on
 * the node port has a {@link #trusted} context, for which they all do nothing.
 */
public final class RequestContext {

    private static final int FETCH_QUOTA_SECONDS = 3;

    /** Keeps the arithmetic on deadlines from overflowing. */
    private static final Duration TIMEOUT_MAX = Duration.ofDays(365);

    private static final int SUGGESTIONS_MAX = 8;

    private static final Object NO_ACLS = new Object();

    private final RequestOrigin origin;

    /** Null: a trusted caller. */
    private final @Nullable RequestPolicy policy;

    /** Null: everything is allowed. */
    private final @Nullable Authorizer authorizer;

    private final ListenerRole role;
    private final Clock clock;
    private final OptionalLong deadlineNanos;
    private final boolean permissiveMutations;

    private final AtomicInteger suggestionCount = new AtomicInteger();

    private RequestContext(
            RequestOrigin origin,
            @Nullable RequestPolicy policy,
            @Nullable Authorizer authorizer,
            ListenerRole role,
            Clock clock,
            OptionalLong deadlineNanos,
            boolean permissiveMutations) {
        this.origin = origin;
        this.policy = policy;
        this.authorizer = authorizer;
        this.role = role;
        this.clock = clock;
        this.deadlineNanos = deadlineNanos;
        this.permissiveMutations = permissiveMutations;
    }

    static RequestContext ofClient(
            RequestOrigin origin,
            RequestPolicy policy,
            @Nullable Authorizer authorizer,
            ListenerRole role) {
        return new RequestContext(
                origin, policy, authorizer, role, policy.clock(), OptionalLong.empty(), false);
    }

    /** The context of another node's request: no ACLs, no audit and no quotas. */
    public static RequestContext trusted(RequestOrigin origin, Clock clock) {
        return new RequestContext(
                origin, null, null, ListenerRole.PLAIN, clock, OptionalLong.empty(), false);
    }

    /** The trusted context of work that this node does for itself. */
    public static RequestContext internal(String purpose, Clock clock) {
        Caller self = new Caller(Principal.ANONYMOUS, "local", "", "", "");
        return trusted(
                new RequestOrigin(
                        self, RequestOrigin.Protocol.INTERNAL, "", purpose, purpose, false, ""),
                clock);
    }

    /** The context of work that this request causes the node to do for itself. */
    public RequestContext asInternal(String purpose) {
        return internal(purpose, clock);
    }

    /**
     * The context of a further request that the node makes in this caller's name. It has no
     * deadline, because it may have to finish what the caller no longer waits for.
     */
    public RequestContext delegated(ListenerRole ownRole) {
        return new RequestContext(
                origin, policy, authorizer, ownRole, clock, OptionalLong.empty(), false);
    }

    /** The same request with a deadline, unless it has an earlier one. */
    public RequestContext withTimeout(Duration timeout) {
        Duration bounded = timeout.compareTo(TIMEOUT_MAX) < 0 ? timeout : TIMEOUT_MAX;
        long deadline = clock.nanoTime() + timeLeft(bounded).toNanos();
        return new RequestContext(
                origin,
                policy,
                authorizer,
                role,
                clock,
                OptionalLong.of(deadline),
                permissiveMutations);
    }

    /**
     * The same request for a client that cannot handle the errors of {@link #mutations}. Its
     * changes are charged, and never rejected.
     */
    public RequestContext withPermissiveMutations() {
        return new RequestContext(origin, policy, authorizer, role, clock, deadlineNanos, true);
    }

    /** How long the caller will wait, at most {@code limit}. */
    public Duration timeLeft(Duration limit) {
        if (deadlineNanos.isEmpty()) {
            return limit;
        }
        Duration left = Duration.ofNanos(Math.max(0, deadlineNanos.getAsLong() - clock.nanoTime()));
        return left.compareTo(limit) < 0 ? left : limit;
    }

    /** Everything that is known of where the request came from. */
    public RequestOrigin origin() {
        return origin;
    }

    /** The principal, address, client id and trace headers. */
    public Caller caller() {
        return origin.caller();
    }

    /** The listener that accepted a Kafka connection; empty for other requests. */
    public String listener() {
        return origin.listener();
    }

    /** Equal for requests on the same connection. */
    public Object connection() {
        return origin.connection();
    }

    /** Whether another node forwarded the request, which must then not be forwarded again. */
    public boolean isForwarded() {
        return origin.forwarded();
    }

    /** Whether the caller is a node and not a client. */
    public boolean isTrusted() {
        return policy == null;
    }

    /** Whether everything is allowed, so that results need no filtering. */
    public boolean isUnrestricted() {
        return authorizer == null;
    }

    /** Authorization decisions stay the same for as long as this returns the same object. */
    public Object aclVersion() {
        return authorizer == null ? NO_ACLS : authorizer.version();
    }

    /**
     * Authorizes the operation on one resource. A denial is counted and audited.
     *
     * @return the error for that resource, in the listener's form; empty: it is allowed
     */
    public Optional<RejectedException> check(Operation operation, Resource resource) {
        AclOperation needed = operation.on(resource.type());
        return allows(needed, resource)
                ? Optional.empty()
                : Optional.of(deny(needed, resource, true));
    }

    /**
     * Authorizes the operation on one resource.
     *
     * @throws RejectedException the error of {@link #check}
     */
    public void require(Operation operation, Resource resource) {
        require(operation.on(resource.type()), resource);
    }

    private void require(AclOperation needed, Resource resource) {
        if (!allows(needed, resource)) {
            throw deny(needed, resource, true);
        }
    }

    /**
     * Authorizes the parts of an operation that do not depend on the request: its permissions on
     * the cluster, on any name and on every name. Not for configs, where the request decides
     * whether the cluster is involved.
     *
     * @throws RejectedException PERMISSION_DENIED
     */
    public void require(Operation operation) {
        for (Permission permission : operation.permissions()) {
            if (permission.scope() == Permission.Scope.ANY) {
                requireAny(permission.operation(), permission.type());
            } else if (permission.scope() == Permission.Scope.EVERY) {
                requirePrefix(operation, permission.type(), "");
            } else if (permission.type() == ResourceType.CLUSTER) {
                require(permission.operation(), Resource.CLUSTER);
            }
        }
    }

    private void requireAny(AclOperation needed, ResourceType type) {
        if (authorizer == null
                || authorizer.allowsAny(caller(), needed, type)
                || (needed == AclOperation.WRITE
                        && allows(AclOperation.IDEMPOTENT_WRITE, Resource.CLUSTER))) {
            return;
        }
        throw deny(needed, new Resource(type, ""), false);
    }

    /**
     * Authorizes the operation on all names with a prefix, including those of future resources.
     *
     * @throws RejectedException PERMISSION_DENIED
     */
    public void requirePrefix(Operation operation, ResourceType type, String prefix) {
        AclOperation needed = operation.on(type);
        if (authorizer != null && !authorizer.allowsEach(caller(), needed, type, prefix)) {
            throw deny(needed, new Resource(type, prefix + "*"), false);
        }
    }

    /** A cached {@link #require(Operation, Resource)}, for a stream. */
    public Permit permit(Operation operation, Resource resource) {
        return new Permit(this, operation, resource);
    }

    /** Whether the operation is allowed. For filtering: a denial is neither counted nor audited. */
    public boolean allows(Operation operation, Resource resource) {
        return allows(operation.on(resource.type()), resource);
    }

    /** Whether the caller may know of the resource. A denial is neither counted nor audited. */
    public boolean mayDescribe(Resource resource) {
        return allows(AclOperation.DESCRIBE, resource);
    }

    /** The caller as ACLs see it; empty if they do not apply to it. */
    public Optional<AclClient> aclClient() {
        return authorizer == null ? Optional.empty() : authorizer.restricted(caller());
    }

    /** Everything that the caller may do to the resource (KIP-430). */
    public Set<AclOperation> authorizedOperations(Resource resource) {
        Set<AclOperation> allowed = EnumSet.copyOf(resource.type().operations());
        allowed.removeIf(one -> one == AclOperation.ALL || !allows(one, resource));
        return allowed;
    }

    private boolean allows(AclOperation needed, Resource resource) {
        return authorizer == null
                || authorizer.allows(caller(), needed, resource.type(), resource.name());
    }

    private RejectedException deny(AclOperation needed, Resource resource, boolean named) {
        if (policy != null) {
            policy.record()
                    .denied(caller(), origin.method(), needed, resource.type(), resource.name());
        }
        return role.present(new Denial(caller().principal(), needed, resource, named));
    }

    /**
     * The most record bytes for one fetch response, unless its first batch is larger. The caller is
     * throttled until its quota has paid for a response, and must not time out meanwhile.
     */
    public int fetchBytesMax() {
        if (policy == null) {
            return Integer.MAX_VALUE;
        }
        try (Spender spender = policy.spender(QuotaKind.CONSUMER_BYTE_RATE, caller())) {
            double rate = spender.rate().orElse(Double.MAX_VALUE);
            return (int) Math.min(Integer.MAX_VALUE, rate * FETCH_QUOTA_SECONDS);
        }
    }

    /**
     * Charges bytes to the caller's quota. The charge always succeeds, and the debt outlives the
     * connection.
     *
     * @param bytes zero to learn what the caller already owes
     * @return how long the listener must throttle the client; zero if the listener charges the
     *     request itself
     */
    public Duration charge(Operation operation, long bytes) {
        QuotaKind kind = operation.quota().orElseThrow();
        if (policy == null || role.accountsFor(operation)) {
            return Duration.ZERO;
        }
        try (Spender spender = policy.spender(kind, caller())) {
            spender.spend((double) bytes);
            long waitNanos = spender.waitNanos();
            if (waitNanos > 0 && bytes > 0) {
                policy.traffic().paused(kind, waitNanos);
            }
            return Duration.ofNanos(waitNanos);
        }
    }

    /** The caller's quota for creating and deleting partitions. */
    public MutationQuota mutations() {
        return new MutationQuota(policy, caller(), permissiveMutations);
    }

    /** Opens the caller's quota of thread time. The listener closes it. */
    public RequestTime requestTime() {
        return policy == null
                ? RequestTime.EXEMPT
                : new RequestTime(
                        policy.spender(QuotaKind.REQUEST_PERCENTAGE, caller()),
                        clock,
                        policy.traffic());
    }

    /**
     * Runs an authorized change and audits its outcome.
     *
     * @param action an exception that it throws fails the returned future
     */
    public <T> CompletableFuture<T> audited(Change change, Supplier<CompletableFuture<T>> action) {
        return audited(change, action, value -> List.of());
    }

    /**
     * The same for a change whose items can fail separately.
     *
     * @param itemResults a {@link Change#result(Throwable)} for each item
     */
    public <T> CompletableFuture<T> audited(
            Change change,
            Supplier<CompletableFuture<T>> action,
            Function<T, List<String>> itemResults) {
        CompletableFuture<T> outcome;
        try {
            outcome = action.get();
        } catch (RuntimeException failure) {
            outcome = CompletableFuture.failedFuture(failure);
        }
        if (policy == null || role.accountsFor(change.operation())) {
            return outcome;
        }
        // A dependent stage is skipped if it is cancelled, so the caller gets a copy.
        return outcome.whenComplete((value, failure) ->
                        audit(
                                change,
                                failure == null
                                        ? Change.result(itemResults.apply(value))
                                        : Change.result(failure)))
                .copy();
    }

    /** Writes the audit entry of a change. Only for a listener that accounts for the request. */
    public void audit(Change change, String result) {
        Operation operation = change.operation();
        if (policy == null || change.validateOnly() || operation.audit() == Operation.Audit.NONE) {
            return;
        }
        AuditLog log = policy.record().audit();
        AclOperation needed = operation.permissions().get(0).operation();
        List<String> resources = change.resources().stream().map(Resource::toString).toList();
        if (operation.audit() == Operation.Audit.SUMMED) {
            log.changedAgain(caller(), origin.method(), needed, resources, result);
        } else {
            log.changed(
                    caller(), origin.method(), needed, resources, change.detail().get(), result);
        }
    }

    /**
     * Whether the error for one more unknown topic may suggest a similar name. Finding one takes
     * milliseconds and a request can name any number of topics. Kafka clients cannot show it.
     */
    public boolean takeSuggestion() {
        return origin.protocol() != RequestOrigin.Protocol.KAFKA
                && suggestionCount.updateAndGet(count -> Math.min(count, SUGGESTIONS_MAX) + 1)
                        <= SUGGESTIONS_MAX;
    }
}
