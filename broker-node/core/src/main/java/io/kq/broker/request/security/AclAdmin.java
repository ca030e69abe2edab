package io.kq.broker.request.security;

import io.kq.broker.request.Change;
import io.kq.broker.request.Operation;
import io.kq.broker.request.RequestContext;
import io.kq.broker.request.Resource;
import io.kq.broker.request.admin.Applied;
import io.kq.broker.request.admin.MetadataChanges;
import io.kq.metadata.MetadataSource;
import io.kq.metadata.decision.MetadataOperation.CreateAcls;
import io.kq.metadata.decision.MetadataOperation.DeleteAcls;
import io.kq.metadata.image.MetadataImage;
import io.kq.metadata.record.Capability;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.acl.AclBinding;
import io.kq.protocol.acl.AclFilter;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Creates, deletes and lists ACLs. */
public final class AclAdmin {

    private static final List<Resource> CLUSTER = List.of(Resource.CLUSTER);

    /** More would not fit into the detail of an audit entry. */
    private static final int AUDITED_MAX = 100;

    private final MetadataSource metadata;
    private final MetadataChanges changes;
    private final boolean enforced;
    private final Predicate<MetadataImage.ClusterInfo> rangesApply;

    AclAdmin(
            MetadataSource metadata,
            MetadataChanges changes,
            boolean enforced,
            Predicate<MetadataImage.ClusterInfo> rangesApply) {
        this.rangesApply = rangesApply;
        this.metadata = metadata;
        this.changes = changes;
        this.enforced = enforced;
    }

    /** Whether this node holds its clients to the ACLs. */
    public boolean isEnforced() {
        return enforced;
    }

    /** Whether the ACLs for address ranges match clients of this node. */
    public boolean rangesApply() {
        return rangesApply.test(metadata.image().cluster());
    }

    /** Creates all or none. Replies with the number that did not exist. */
    public CompletableFuture<Applied<Integer>> create(
            RequestContext context, UUID requestId, CreateAcls operation) {
        context.require(Operation.ALTER_ACLS);
        Supplier<String> detail =
                () ->
                        "create "
                                + text(
                                        operation.bindings().stream()
                                                .map(binding ->
                                                        binding.toLine().replace('\t', ' ')));
        return context.audited(
                new Change(Operation.ALTER_ACLS, CLUSTER, detail, operation.validateOnly()),
                () -> {
                    // An older controller would drop the host, and allow all hosts.
                    if (operation.bindings().stream().anyMatch(AclBinding::isExtended)) {
                        Capability.EXTENDED_ACLS.require(
                                metadata.image().cluster().metadataVersion(),
                                "An ACL with a host, a principal other than a user, or a type or"
                                        + " operation of delegation tokens or two-phase commits");
                    }
                    return changes.submit(context, requestId, operation);
                });
    }

    /** Whether the cluster can store {@linkplain AclBinding#isExtended extended} ACLs. */
    public boolean storesExtended() {
        return metadata.image().cluster().supports(Capability.EXTENDED_ACLS);
    }

    /** Deletes the ACLs that match any filter, and replies with them. */
    public CompletableFuture<Applied<List<AclBinding>>> delete(
            RequestContext context, UUID requestId, DeleteAcls operation) {
        context.require(Operation.ALTER_ACLS);
        Supplier<String> detail =
                () -> "delete " + text(operation.filters().stream().map(AclAdmin::text));
        return context.audited(
                new Change(Operation.ALTER_ACLS, CLUSTER, detail, operation.validateOnly()),
                () -> {
                    if (operation.filters().isEmpty()) {
                        throw new RejectedException(
                                        ErrorCode.INVALID_ARGUMENT,
                                        "a filter is required to delete ACLs; an empty filter"
                                                + " matches all")
                                .with("field", "filters");
                    }
                    return submit(context, requestId, operation);
                });
    }

    /**
     * Before the upgrade an extended filter matches nothing, and an older controller misreads it.
     */
    private CompletableFuture<Applied<List<AclBinding>>> submit(
            RequestContext context, UUID requestId, DeleteAcls operation) {
        boolean upgraded = storesExtended();
        List<AclFilter> filters =
                operation.filters().stream()
                        .filter(filter -> upgraded || !filter.isExtended())
                        .toList();
        return filters.isEmpty()
                ? CompletableFuture.completedFuture(
                        new Applied<>(List.of(), metadata.image().index()))
                : changes.submit(
                        context, requestId, new DeleteAcls(filters, operation.validateOnly()));
    }

    /**
     * The ACLs that match any filter, or all without a filter, in their natural order.
     *
     * @param after the last one of the previous page
     */
    public Stream<AclBinding> list(
            RequestContext context, List<AclFilter> filters, Optional<AclBinding> after) {
        context.require(Operation.DESCRIBE_ACLS);
        if (filters.size() > DeleteAcls.FILTERS_MAX) {
            throw new RejectedException(
                            ErrorCode.INVALID_ARGUMENT,
                            "The request has "
                                    + filters.size()
                                    + " filters; the maximum is "
                                    + DeleteAcls.FILTERS_MAX
                                    + ".")
                    .with("field", "filters");
        }
        NavigableSet<AclBinding> all = metadata.image().acls().bindings();
        return after.map(last -> all.tailSet(last, false)).orElse(all).stream()
                .filter(binding ->
                        filters.isEmpty()
                                || filters.stream().anyMatch(filter -> filter.test(binding)));
    }

    private static String text(Stream<String> items) {
        return items.limit(AUDITED_MAX).collect(Collectors.joining("; "));
    }

    private static String text(AclFilter filter) {
        return Stream.of(
                                filter.type(),
                                filter.name(),
                                Optional.of(filter.names()),
                                filter.principal(),
                                filter.operation(),
                                filter.permission())
                        .map(part -> part.map(Object::toString).orElse("ANY"))
                        .collect(Collectors.joining(" "))
                + filter.host().map(host -> " " + host).orElse("");
    }
}
