package io.kq.broker.rpc.admin;

import static io.kq.broker.rpc.admin.Mutations.fromVersion;

import io.grpc.stub.StreamObserver;
import io.kq.broker.rpc.Answers;
import io.kq.broker.rpc.PageToken;
import io.kq.broker.rpc.admin.Mutations.Mutation;
import io.kq.metadata.MetadataSource;
import io.kq.metadata.decision.MetadataOperation.CreateAcls;
import io.kq.metadata.decision.MetadataOperation.DeleteAcls;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.acl.AclBinding;
import io.kq.protocol.acl.AclFilter;
import io.kq.protocol.rpc.AclCodec;
import io.kq.v1.AclServiceGrpc;
import io.kq.v1.AclServiceGrpc.AclServiceImplBase;
import io.kq.v1.CreateAclsRequest;
import io.kq.v1.CreateAclsResponse;
import io.kq.v1.DeleteAclsRequest;
import io.kq.v1.DeleteAclsResponse;
import io.kq.v1.ListAclsRequest;
import io.kq.v1.ListAclsResponse;
import java.util.List;
import java.util.NavigableSet;
import java.util.UUID;

/** Who may do what: changed by the active controller, read from this node's image. */
public final class AclService extends AclServiceImplBase {

    private static final String NOT_OBEYED =
            "ACLs are not enforced: authorization.enabled is false.";

    private final MetadataSource metadata;
    private final Mutations mutations;
    private final boolean obeyed;

    /**
     * @param obeyed whether calls to this node are held to the ACLs
     */
    public AclService(MetadataSource metadata, Mutations mutations, boolean obeyed) {
        this.metadata = metadata;
        this.mutations = mutations;
        this.obeyed = obeyed;
    }

    @Override
    public void createAcls(CreateAclsRequest request, StreamObserver<CreateAclsResponse> observer) {
        UUID id = mutations.idOf(request.getRequestId());
        List<AclBinding> bindings =
                request.getAclsList().stream().map(AclCodec::fromProto).toList();
        mutations.serve(
                observer,
                new Mutation<>(
                        id,
                        request.toBuilder().setRequestId(id.toString()).build(),
                        new CreateAcls(bindings, request.getValidateOnly()),
                        (count, image) ->
                                CreateAclsResponse.newBuilder()
                                        .setVersion(image.index())
                                        .setCreatedCount(count)
                                        .addAllWarnings(obeyed ? List.of() : List.of(NOT_OBEYED))
                                        .build(),
                        AclServiceGrpc.getCreateAclsMethod(),
                        fromVersion(CreateAclsResponse::getVersion)));
    }

    @Override
    public void deleteAcls(DeleteAclsRequest request, StreamObserver<DeleteAclsResponse> observer) {
        UUID id = mutations.idOf(request.getRequestId());
        if (request.getFiltersCount() == 0) {
            throw new RejectedException(
                            ErrorCode.INVALID_ARGUMENT,
                            "a filter is required to delete ACLs; an empty filter matches all")
                    .with("field", "filters");
        }
        mutations.serve(
                observer,
                new Mutation<>(
                        id,
                        request.toBuilder().setRequestId(id.toString()).build(),
                        new DeleteAcls(
                                filters(request.getFiltersList()), request.getValidateOnly()),
                        (deleted, image) ->
                                DeleteAclsResponse.newBuilder()
                                        .setVersion(image.index())
                                        .addAllDeleted(
                                                deleted.stream().map(AclCodec::toProto).toList())
                                        .build(),
                        AclServiceGrpc.getDeleteAclsMethod(),
                        fromVersion(DeleteAclsResponse::getVersion)));
    }

    @Override
    public void listAcls(ListAclsRequest request, StreamObserver<ListAclsResponse> observer) {
        int size = PageToken.size(request.getPageSize());
        List<AclFilter> filters = filters(request.getFiltersList());
        List<AclBinding> found =
                from(request.getPageToken()).stream()
                        .filter(
                                binding ->
                                        filters.isEmpty()
                                                || filters.stream().anyMatch(f -> f.test(binding)))
                        .limit(size + 1L)
                        .toList();
        List<AclBinding> page = found.subList(0, Math.min(size, found.size()));
        ListAclsResponse.Builder answer = ListAclsResponse.newBuilder();
        page.forEach(binding -> answer.addAcls(AclCodec.toProto(binding)));
        if (found.size() > size) {
            answer.setNextPageToken(PageToken.after(page.get(size - 1).toLine()));
        }
        Answers.one(observer, answer.build());
    }

    private NavigableSet<AclBinding> from(String pageToken) {
        NavigableSet<AclBinding> all = metadata.image().acls().bindings();
        String after = PageToken.parse(pageToken);
        if (after.isEmpty()) {
            return all;
        }
        try {
            return all.tailSet(AclBinding.parse(after), false);
        } catch (IllegalArgumentException e) {
            throw PageToken.unknown();
        }
    }

    private static List<AclFilter> filters(List<io.kq.v1.AclFilter> filters) {
        return filters.stream().map(AclCodec::fromProto).toList();
    }
}
