package io.kq.broker.rpc.log;

import io.kq.broker.request.Change;
import io.kq.broker.request.Operation;
import io.kq.broker.request.RequestContext;
import io.kq.broker.request.Resource;
import io.kq.v1.ProduceBatch;
import io.kq.v1.ProduceOnceRequest;
import io.kq.v1.ProduceOnceResponse;
import io.kq.v1.ProduceResult;
import io.kq.v1.Record;
import java.util.List;
import java.util.StringJoiner;
import java.util.concurrent.CompletableFuture;

/** Describes the console's records for the audit log: how many and where, never their content. */
final class ProduceAudit {

    private ProduceAudit() {}

    /**
     * The response, once its entry is written. Cancelling the result does not prevent the entry.
     *
     * @param response never fails; has a result for each batch, in order
     */
    static CompletableFuture<ProduceOnceResponse> audited(
            RequestContext context,
            ProduceOnceRequest request,
            CompletableFuture<ProduceOnceResponse> response) {
        List<Resource> topics =
                request.getBatchesList().stream()
                        .map(batch -> Resource.topic(batch.getTopic()))
                        .distinct()
                        .toList();
        Change change =
                new Change(
                        Operation.PRODUCE_FROM_CONSOLE,
                        topics,
                        () ->
                                detail(
                                        request,
                                        response.getNow(ProduceOnceResponse.getDefaultInstance())),
                        false);
        return context.audited(change, () -> response, ProduceAudit::results);
    }

    private static List<String> results(ProduceOnceResponse response) {
        return response.getResultsList().stream()
                .map(result -> result.hasError() ? result.getError().getReason() : Change.OK)
                .toList();
    }

    private static String detail(ProduceOnceRequest request, ProduceOnceResponse response) {
        StringJoiner detail = new StringJoiner("; ");
        for (int i = 0; i < request.getBatchesCount(); i++) {
            ProduceBatch batch = request.getBatches(i);
            List<Record> records = batch.getPlain().getRecordsList();
            detail.add(
                    "partition="
                            + batch.getPartition()
                            + " records="
                            + records.size()
                            + " tombstones="
                            + records.stream().filter(record -> !record.hasValue()).count()
                            + (i < response.getResultsCount()
                                    ? offset(response.getResults(i))
                                    : ""));
        }
        return detail.toString();
    }

    private static String offset(ProduceResult result) {
        return result.hasError() ? "" : " offset=" + result.getBaseOffset();
    }
}
