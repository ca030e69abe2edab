package io.kq.broker.console.rpc;

import io.kq.v1.IsolationLevel;
import io.kq.v1.ListOffsetsRequest;
import io.kq.v1.ListOffsetsResponse;
import io.kq.v1.LogServiceGrpc;
import io.kq.v1.OffsetQuery;
import io.kq.v1.TopicPartition;
import java.util.Collection;

/** Where partitions begin, end, or were at a moment. */
final class Offsets {

    private Offsets() {}

    /**
     * One answer for each partition, in their order.
     *
     * @param position {@code earliest}, {@code latest}, {@code records_end} (before trailing
     *     transaction markers), or milliseconds since the epoch: the first record from then on
     */
    static ListOffsetsResponse ask(
            OwnNode node, Collection<TopicPartition> partitions, String position) {
        return ask(node, partitions, position, IsolationLevel.ISOLATION_LEVEL_UNSPECIFIED);
    }

    /** The same among the records that an isolation level reaches. */
    static ListOffsetsResponse ask(
            OwnNode node,
            Collection<TopicPartition> partitions,
            String position,
            IsolationLevel isolation) {
        ListOffsetsRequest.Builder request = ListOffsetsRequest.newBuilder();
        for (TopicPartition partition : partitions) {
            OffsetQuery.Builder query =
                    request.addQueriesBuilder()
                            .setTopic(partition.getTopic())
                            .setPartition(partition.getPartition())
                            .setIsolation(isolation);
            switch (position) {
                case "earliest" -> query.setEarliest(true);
                case "latest" -> query.setLatest(true);
                case "records_end" -> query.setLatest(true).setSkipTrailingMarkers(true);
                default -> query.setTimestampMs(ApiCall.number("position", position));
            }
        }
        return node.ask(LogServiceGrpc.getListOffsetsMethod(), request.build());
    }
}
