package io.kq.client.rpc.access;

import io.kq.client.rpc.UnaryCalls;
import io.kq.protocol.quota.Quota;
import io.kq.protocol.quota.QuotaEntity;
import io.kq.protocol.rpc.QuotaCodec;
import io.kq.runtime.RandomSource;
import io.kq.v1.AlterQuotasRequest;
import io.kq.v1.ListQuotasRequest;
import io.kq.v1.QuotaServiceGrpc;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** Quotas: how much clients may write and read. Any thread; futures complete on the loop. */
public final class QuotaCalls {

    private static final int PAGE_SIZE = 1000;

    private final UnaryCalls calls;
    private final RandomSource random;

    public QuotaCalls(UnaryCalls calls, RandomSource random) {
        this.calls = calls;
        this.random = random;
    }

    /** What {@code KqAdmin.alterQuotas} says. */
    public CompletableFuture<Void> alter(
            QuotaEntity entity,
            Map<String, ? extends Optional<? extends Number>> changes,
            boolean validateOnly) {
        String requestId = random.nextUuid().toString();
        AlterQuotasRequest.Builder request =
                AlterQuotasRequest.newBuilder()
                        .setRequestId(requestId)
                        .setEntity(QuotaCodec.toProto(entity))
                        .setValidateOnly(validateOnly);
        changes.forEach((name, value) ->
                request.addChanges(QuotaCodec.toProto(name, value.map(Number::doubleValue))));
        return calls.call(QuotaServiceGrpc.getAlterQuotasMethod(), request.build(), requestId)
                .thenAccept(response -> {});
    }

    /** What {@code KqAdmin.listQuotas} says. */
    public CompletableFuture<List<Quota>> list() {
        return list(
                ListQuotasRequest.newBuilder().setPageSize(PAGE_SIZE).build(), new ArrayList<>());
    }

    private CompletableFuture<List<Quota>> list(ListQuotasRequest request, List<Quota> before) {
        return calls.call(QuotaServiceGrpc.getListQuotasMethod(), request)
                .thenCompose(page -> {
                    page.getQuotasList().stream().map(QuotaCodec::fromProto).forEach(before::add);
                    String next = page.getNextPageToken();
                    return next.isEmpty()
                            ? CompletableFuture.completedFuture(List.copyOf(before))
                            : list(request.toBuilder().setPageToken(next).build(), before);
                });
    }
}
