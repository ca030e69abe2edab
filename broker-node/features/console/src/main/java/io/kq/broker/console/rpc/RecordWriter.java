package io.kq.broker.console.rpc;

import io.kq.broker.console.rpc.Route.Reply;
import io.kq.protocol.record.KeyHash;
import io.kq.v1.Acks;
import io.kq.v1.LogServiceGrpc;
import io.kq.v1.ProduceBatch;
import io.kq.v1.ProduceOnceRequest;
import io.kq.v1.Record;
import io.kq.v1.Records;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;

/** Records that somebody writes by hand. */
final class RecordWriter {

    /** Records without a key go round the partitions. */
    private final AtomicInteger turn = new AtomicInteger();

    /** A record with a key goes where every client would send it, unless a partition is named. */
    Reply write(ApiCall call, OwnNode node) {
        Records given = Json.parse(call.body(), Records.newBuilder()).build();
        if (given.getRecordsCount() == 0) {
            throw ApiCall.invalid("there are no records to write");
        }
        int count = TopicRoutes.topic(call, node).getPartitionsCount();
        List<Record> encoded = RecordEncoder.encode(given.getRecordsList(), call, node);
        OptionalLong named = call.number("partition");
        Map<Integer, Records.Builder> batches = new TreeMap<>();
        for (Record record : encoded) {
            int partition =
                    named.isPresent()
                            ? (int) Math.min(Integer.MAX_VALUE, named.getAsLong())
                            : partitionOf(record, count);
            batches.computeIfAbsent(partition, index -> Records.newBuilder()).addRecords(record);
        }
        ProduceOnceRequest.Builder request = ProduceOnceRequest.newBuilder();
        batches.forEach((partition, records) ->
                request.addBatches(
                        ProduceBatch.newBuilder()
                                .setTopic(call.path().get(1))
                                .setPartition(partition)
                                .setAcks(Acks.ACKS_ALL)
                                .setPlain(records)));
        return new Reply(node.ask(LogServiceGrpc.getProduceOnceMethod(), request.build()));
    }

    private int partitionOf(Record record, int count) {
        return record.hasKey()
                ? KeyHash.partition(record.getKey().toByteArray(), count)
                : Math.floorMod(turn.getAndIncrement(), count);
    }
}
