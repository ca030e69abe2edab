package io.kq.broker.kafka.log;

import io.kq.broker.capacity.Store;
import io.kq.broker.capacity.StoreBudget;
import io.kq.broker.capacity.Stores;
import io.kq.broker.kafka.ApiHandler;
import io.kq.broker.request.log.LogOperations;
import io.kq.runtime.heap.HeapLimit;
import java.util.List;

/** The handlers of this package. */
public final class LogApis {

    private LogApis() {}

    /** One handler for each API. */
    public static List<ApiHandler<?>> handlers(LogOperations operations, Stores stores) {
        long limit = operations.memory().limit(HeapLimit.FETCH_SESSION_PARTITIONS);
        StoreBudget sessions =
                new StoreBudget(
                        Store.FETCH_SESSIONS, limit, stores.sharedHeap(), operations.clock());
        stores.register(Store.FETCH_SESSIONS, sessions::usage);
        return List.of(
                new ProduceHandler(operations),
                new FetchHandler(operations, sessions),
                new ListOffsetsHandler(operations),
                new OffsetForLeaderEpochHandler(operations),
                new DeleteRecordsHandler(operations),
                new DescribeProducersHandler(operations),
                new WriteTxnMarkersHandler(operations));
    }
}
