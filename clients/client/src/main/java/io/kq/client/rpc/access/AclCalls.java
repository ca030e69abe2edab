package io.kq.client.rpc.access;

import io.kq.client.admin.AclsCreated;
import io.kq.client.rpc.UnaryCalls;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.KnownValues;
import io.kq.protocol.RejectedException;
import io.kq.protocol.acl.AclBinding;
import io.kq.protocol.acl.AclFilter;
import io.kq.protocol.rpc.AclCodec;
import io.kq.runtime.RandomSource;
import io.kq.v1.AclServiceGrpc;
import io.kq.v1.CreateAclsRequest;
import io.kq.v1.DeleteAclsRequest;
import io.kq.v1.ListAclsRequest;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** ACLs: who may do what. Any thread; futures complete on the loop. */
public final class AclCalls {

    private static final int PAGE_SIZE = 1000;

    private final UnaryCalls calls;
    private final RandomSource random;

    public AclCalls(UnaryCalls calls, RandomSource random) {
        this.calls = calls;
        this.random = random;
    }

    /** What {@code KqAdmin.createAcls} says. */
    public CompletableFuture<AclsCreated> create(
            Collection<AclBinding> bindings, boolean validateOnly) {
        return UnaryCalls.validated(() -> sendCreate(bindings, validateOnly));
    }

    private CompletableFuture<AclsCreated> sendCreate(
            Collection<AclBinding> bindings, boolean validateOnly) {
        String requestId = random.nextUuid().toString();
        CreateAclsRequest request =
                CreateAclsRequest.newBuilder()
                        .setRequestId(requestId)
                        .addAllAcls(bindings.stream().map(AclCodec::toProto).toList())
                        .setValidateOnly(validateOnly)
                        .build();
        return requireHosts(bindings.stream().map(AclBinding::host))
                .thenCompose(supported ->
                        calls.call(AclServiceGrpc.getCreateAclsMethod(), request, requestId))
                .thenApply(response ->
                        new AclsCreated(response.getCreatedCount(), response.getWarningsList()));
    }

    /** What {@code KqAdmin.deleteAcls} says. */
    public CompletableFuture<List<AclBinding>> delete(
            Collection<AclFilter> filters, boolean validateOnly) {
        return UnaryCalls.validated(() -> sendDelete(filters, validateOnly));
    }

    private CompletableFuture<List<AclBinding>> sendDelete(
            Collection<AclFilter> filters, boolean validateOnly) {
        String requestId = random.nextUuid().toString();
        DeleteAclsRequest request =
                DeleteAclsRequest.newBuilder()
                        .setRequestId(requestId)
                        .addAllFilters(filters.stream().map(AclCodec::toProto).toList())
                        .setValidateOnly(validateOnly)
                        .build();
        return requireHosts(filters.stream().flatMap(filter -> filter.host().stream()))
                .thenCompose(supported ->
                        calls.call(AclServiceGrpc.getDeleteAclsMethod(), request, requestId))
                .thenApply(response -> bindings(response.getDeletedList()));
    }

    /** What {@code KqAdmin.listAcls} says. */
    public CompletableFuture<List<AclBinding>> list(Collection<AclFilter> filters) {
        if (!filters.stream().allMatch(AclCalls::isKnown)) {
            // UNKNOWN cannot be sent, but a loop over an enum's values() asks for it.
            Predicate<AclBinding> wanted = acl -> filters.stream().anyMatch(one -> one.test(acl));
            return list(List.of()).thenApply(all -> all.stream().filter(wanted).toList());
        }
        ListAclsRequest request =
                ListAclsRequest.newBuilder()
                        .setPageSize(PAGE_SIZE)
                        .addAllFilters(filters.stream().map(AclCodec::toProto).toList())
                        .build();
        // A node before 0.3.0 ignores the host of a filter.
        return list(request, new ArrayList<>())
                .thenApply(found ->
                        found.stream()
                                .filter(acl ->
                                        filters.isEmpty()
                                                || filters.stream()
                                                        .anyMatch(filter ->
                                                                filter.host()
                                                                        .orElse(acl.host())
                                                                        .equals(acl.host())))
                                .toList());
    }

    /** A node before 0.3.0 ignores the host, and would create or delete ACLs for all hosts. */
    private CompletableFuture<Void> requireHosts(Stream<String> hosts) {
        List<String> named = hosts.filter(host -> !host.equals(AclBinding.ANY_HOST)).toList();
        if (named.isEmpty()) {
            return CompletableFuture.completedFuture(null);
        }
        if (named.contains("")) {
            // On the wire it would stand for all hosts.
            return CompletableFuture.failedFuture(
                    new RejectedException(
                            ErrorCode.INVALID_ARGUMENT,
                            "The host of an ACL must not be empty; '*' stands for all hosts."));
        }
        return calls.call(
                        AclServiceGrpc.getListAclsMethod(),
                        ListAclsRequest.newBuilder().setPageSize(1).build())
                .thenAccept(page -> {
                    if (!page.getHostsSupported()) {
                        throw new RejectedException(
                                ErrorCode.UPGRADE_NEEDED,
                                "An ACL for the host "
                                        + named.get(0)
                                        + " needs kq 0.3.0. Upgrade all nodes, then run 'kq"
                                        + " cluster upgrade'.");
                    }
                });
    }

    private CompletableFuture<List<AclBinding>> list(
            ListAclsRequest request, List<AclBinding> before) {
        return calls.call(AclServiceGrpc.getListAclsMethod(), request)
                .thenCompose(page -> {
                    before.addAll(bindings(page.getAclsList()));
                    String next = page.getNextPageToken();
                    return next.isEmpty()
                            ? CompletableFuture.completedFuture(List.copyOf(before))
                            : list(request.toBuilder().setPageToken(next).build(), before);
                });
    }

    private static List<AclBinding> bindings(List<io.kq.v1.AclBinding> bindings) {
        return bindings.stream().map(AclCodec::fromResponse).toList();
    }

    private static boolean isKnown(AclFilter filter) {
        return Stream.<Optional<? extends Enum<?>>>of(
                        filter.type(), filter.operation(), filter.permission())
                .allMatch(value -> value.isEmpty() || KnownValues.isKnown(value.get()));
    }
}
