package io.kq.broker.rpc.security;

import io.grpc.stub.StreamObserver;
import io.kq.broker.request.security.QuotaAdmin;
import io.kq.broker.request.security.SecurityAdmin;
import io.kq.broker.rpc.Answers;
import io.kq.broker.rpc.PageToken;
import io.kq.broker.rpc.access.Access;
import io.kq.broker.rpc.admin.RequestIds;
import io.kq.metadata.decision.MetadataOperation.AlterQuotas;
import io.kq.protocol.quota.Quota;
import io.kq.protocol.rpc.QuotaCodec;
import io.kq.v1.AlterQuotasRequest;
import io.kq.v1.AlterQuotasResponse;
import io.kq.v1.ListQuotasRequest;
import io.kq.v1.ListQuotasResponse;
import io.kq.v1.QuotaChange;
import io.kq.v1.QuotaServiceGrpc.QuotaServiceImplBase;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;

/** {@code kq.v1.QuotaService}. */
public final class QuotaService extends QuotaServiceImplBase {

    private final SecurityAdmin admin;

    public QuotaService(SecurityAdmin admin) {
        this.admin = admin;
    }

    @Override
    public void alterQuotas(
            AlterQuotasRequest request, StreamObserver<AlterQuotasResponse> observer) {
        UUID id = RequestIds.parse(request.getRequestId(), admin.changes());
        Map<String, Optional<Double>> changes = new TreeMap<>();
        for (QuotaChange change : request.getChangesList()) {
            QuotaAdmin.addChange(changes, change.getName(), QuotaCodec.value(change));
        }
        AlterQuotas operation =
                new AlterQuotas(
                        QuotaCodec.fromProto(request.getEntity()),
                        changes,
                        request.getValidateOnly());
        Answers.unary(
                observer,
                () -> admin.quotas().alter(Access.current().context(), id, operation),
                applied -> AlterQuotasResponse.newBuilder().setVersion(applied.version()).build());
    }

    /** Pages are counted: quotas are few, and a change in between may move them. */
    @Override
    public void listQuotas(ListQuotasRequest request, StreamObserver<ListQuotasResponse> observer) {
        int size = PageToken.size(request.getPageSize());
        int from = from(request.getPageToken());
        List<Quota> found =
                admin.quotas()
                        .list(Access.current().context())
                        .skip(from)
                        .limit(size + 1L)
                        .toList();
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
