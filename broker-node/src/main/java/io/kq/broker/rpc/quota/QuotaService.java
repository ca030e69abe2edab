package io.kq.broker.rpc.quota;

import static io.kq.broker.rpc.admin.Mutations.fromVersion;

import io.grpc.stub.StreamObserver;
import io.kq.broker.rpc.Answers;
import io.kq.broker.rpc.PageToken;
import io.kq.broker.rpc.admin.Mutations;
import io.kq.broker.rpc.admin.Mutations.Mutation;
import io.kq.metadata.MetadataSource;
import io.kq.metadata.decision.MetadataOperation.AlterQuotas;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.quota.Quota;
import io.kq.protocol.rpc.QuotaCodec;
import io.kq.v1.AlterQuotasRequest;
import io.kq.v1.AlterQuotasResponse;
import io.kq.v1.ListQuotasRequest;
import io.kq.v1.ListQuotasResponse;
import io.kq.v1.QuotaChange;
import io.kq.v1.QuotaServiceGrpc;
import io.kq.v1.QuotaServiceGrpc.QuotaServiceImplBase;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;

/** Quotas of clients: changed by the active controller, read from this node's image. */
public final class QuotaService extends QuotaServiceImplBase {

    private final MetadataSource metadata;
    private final Mutations mutations;

    public QuotaService(MetadataSource metadata, Mutations mutations) {
        this.metadata = metadata;
        this.mutations = mutations;
    }

    @Override
    public void alterQuotas(
            AlterQuotasRequest request, StreamObserver<AlterQuotasResponse> observer) {
        UUID id = mutations.idOf(request.getRequestId());
        mutations.serve(
                observer,
                new Mutation<>(
                        id,
                        request.toBuilder().setRequestId(id.toString()).build(),
                        new AlterQuotas(
                                QuotaCodec.fromProto(request.getEntity()),
                                changes(request.getChangesList()),
                                request.getValidateOnly()),
                        (count, image) ->
                                AlterQuotasResponse.newBuilder().setVersion(image.index()).build(),
                        QuotaServiceGrpc.getAlterQuotasMethod(),
                        fromVersion(AlterQuotasResponse::getVersion)));
    }

    private static Map<String, Optional<Long>> changes(List<QuotaChange> changes) {
        Map<String, Optional<Long>> byName = new TreeMap<>();
        for (QuotaChange change : changes) {
            Optional<Long> value =
                    change.hasValue() ? Optional.of(change.getValue()) : Optional.empty();
            if (byName.put(change.getName(), value) != null) {
                throw new RejectedException(
                                ErrorCode.INVALID_ARGUMENT,
                                "quota " + change.getName() + " is specified twice")
                        .with("field", "changes");
            }
        }
        return byName;
    }

    /** Pages are counted: quotas are few, and a change in between may move them. */
    @Override
    public void listQuotas(ListQuotasRequest request, StreamObserver<ListQuotasResponse> observer) {
        int size = PageToken.size(request.getPageSize());
        int from = from(request.getPageToken());
        List<Quota> found = metadata.image().quotas().quotas().skip(from).limit(size + 1L).toList();
        ListQuotasResponse.Builder answer = ListQuotasResponse.newBuilder();
        found.stream().limit(size).forEach(quota -> answer.addQuotas(QuotaCodec.toProto(quota)));
        if (found.size() > size) {
            answer.setNextPageToken(PageToken.after(Integer.toString(from + size)));
        }
        Answers.one(observer, answer.build());
    }

    private static int from(String pageToken) {
        String count = PageToken.parse(pageToken);
        try {
            int from = count.isEmpty() ? 0 : Integer.parseInt(count);
            if (from >= 0) {
                return from;
            }
        } catch (NumberFormatException e) {
            // Refused below.
        }
        throw PageToken.unknown();
    }
}
