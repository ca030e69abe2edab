package io.kq.broker.console.rpc;

import com.google.protobuf.ByteString;
import io.grpc.Channel;
import io.kq.broker.doubles.AnsweringChannel;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.v1.FetchData;
import io.kq.v1.FetchOnceRequest;
import io.kq.v1.FetchOnceResponse;
import io.kq.v1.FetchSubscription;
import io.kq.v1.GetTopicRequest;
import io.kq.v1.GetTopicResponse;
import io.kq.v1.IsolationLevel;
import io.kq.v1.ListOffsetsRequest;
import io.kq.v1.ListOffsetsResponse;
import io.kq.v1.OffsetAnswer;
import io.kq.v1.OffsetQuery;
import io.kq.v1.Partition;
import io.kq.v1.Record;
import io.kq.v1.Topic;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * A topic {@code t} whose partitions answer as a node's do: so many bytes at a time, at least one
 * record. The record at offset n has the key {@code k<n>}. For read_committed, the last record is
 * in an open transaction and every tenth is aborted.
 */
final class SampleLog {

    static final int PARTITIONS = 2;

    private final long start;
    private final long end;
    private final int valueBytes;
    private final AtomicInteger fetches = new AtomicInteger();

    SampleLog(long start, long end, int valueBytes) {
        this.start = start;
        this.end = end;
        this.valueBytes = valueBytes;
    }

    Channel channel() {
        return channel(() -> {});
    }

    Channel channel(Runnable beforeFetch) {
        return new AnsweringChannel(request -> {
            if (request instanceof FetchOnceRequest) {
                beforeFetch.run();
            }
            return answer(request);
        });
    }

    int fetches() {
        return fetches.get();
    }

    private Object answer(Object request) {
        if (request instanceof GetTopicRequest asked) {
            return topic(asked.getName());
        }
        if (request instanceof ListOffsetsRequest asked) {
            ListOffsetsResponse.Builder answers = ListOffsetsResponse.newBuilder();
            asked.getQueriesList().forEach(query -> answers.addAnswers(offset(query)));
            return answers.build();
        }
        FetchOnceResponse.Builder response = FetchOnceResponse.newBuilder();
        fetches.incrementAndGet();
        ((FetchOnceRequest) request)
                .getSubscriptionsList()
                .forEach(subscription -> response.addData(read(subscription)));
        return response.build();
    }

    private static GetTopicResponse topic(String name) {
        if (!name.equals("t")) {
            throw new RejectedException(ErrorCode.TOPIC_NOT_FOUND, "there is no topic " + name);
        }
        Topic.Builder topic = Topic.newBuilder().setName(name);
        for (int i = 0; i < PARTITIONS; i++) {
            topic.addPartitions(Partition.newBuilder().setIndex(i));
        }
        return GetTopicResponse.newBuilder().setTopic(topic).build();
    }

    private OffsetAnswer offset(OffsetQuery query) {
        return OffsetAnswer.newBuilder()
                .setPartition(query.getPartition())
                .setOffset(query.getEarliest() ? start : end(query.getIsolation()))
                .build();
    }

    private long end(IsolationLevel isolation) {
        return isolation == IsolationLevel.ISOLATION_LEVEL_READ_COMMITTED ? end - 1 : end;
    }

    private FetchData read(FetchSubscription subscription) {
        List<Record> records = new ArrayList<>();
        long bytes = 0;
        for (long offset = subscription.getOffset();
                offset < end(subscription.getIsolation());
                offset++) {
            if (!records.isEmpty() && bytes + valueBytes > subscription.getMaxBytes()) {
                break;
            }
            bytes += valueBytes;
            records.add(
                    Record.newBuilder()
                            .setOffset(offset)
                            .setKey(ByteString.copyFromUtf8("k" + offset))
                            .setValue(ByteString.copyFrom(new byte[valueBytes]))
                            .build());
        }
        FetchData.Builder data =
                FetchData.newBuilder()
                        .setPartition(subscription.getPartition())
                        .setNextOffset(subscription.getOffset() + records.size());
        if (subscription.getIsolation() == IsolationLevel.ISOLATION_LEVEL_READ_COMMITTED) {
            records.removeIf(record -> record.getOffset() % 10 == 0);
        }
        data.getPlainBuilder().addAllRecords(records);
        return data.build();
    }
}
