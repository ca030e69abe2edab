package io.kq.system.hostile;

import static io.kq.system.hostile.StoreFiller.name;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.IntStream.range;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import io.grpc.ManagedChannel;
import io.grpc.StatusRuntimeException;
import io.kq.protocol.record.CompressionCodec;
import io.kq.protocol.record.RecordBatchBuilder;
import io.kq.protocol.rpc.RejectionCodec;
import io.kq.system.hostile.KafkaSocket.Frame;
import io.kq.v1.ConfigResource;
import io.kq.v1.ConfigResourceType;
import io.kq.v1.ConfigServiceGrpc;
import io.kq.v1.DescribeConfigsRequest;
import io.kq.v1.ListOffsetsRequest;
import io.kq.v1.LogServiceGrpc;
import io.kq.v1.OffsetQuery;
import io.kq.v1.ProduceBatch;
import io.kq.v1.ProduceOnceRequest;
import io.kq.v1.ProduceResult;
import java.io.EOFException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.HttpURLConnection;
import java.net.SocketException;
import java.net.URI;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.message.DescribeGroupsRequestData;
import org.apache.kafka.common.message.MetadataRequestData;
import org.apache.kafka.common.message.MetadataRequestData.MetadataRequestTopic;
import org.apache.kafka.common.message.OffsetFetchRequestData;
import org.apache.kafka.common.message.OffsetFetchRequestData.OffsetFetchRequestGroup;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.message.ProduceRequestData.PartitionProduceData;
import org.apache.kafka.common.message.ProduceRequestData.TopicProduceData;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;

/**
 * The requests that take the most heap or CPU of each kind. Each can be sent from several threads
 * at once, and returns the node's answer in a few words.
 *
 * @param registry the address of the schema registry
 */
record LargestRequests(String address, ManagedChannel channel, String registry) {

    /** Has two partitions and accepts the largest batches. */
    static final String LARGE_TOPIC = "large";

    static final String COMPACTED_TOPIC = "compacted";

    /** Validates payloads against the schema with id 1, an array of objects in JSON Schema. */
    static final String VALIDATED_TOPIC = "validated";

    static final String OK = "OK";

    /** The refusal of a body for which no memory is left. */
    static final String HTTP_BUSY = "503 busy";

    private static final int MIB = 1 << 20;
    private static final int DEADLINE_SECONDS = 60;
    private static final int KAFKA_ATTEMPTS = 3;

    Map<String, Supplier<String>> byName() {
        Map<String, Supplier<String>> requests = new TreeMap<>();
        requests.put("Kafka Produce", kafka(produce(), 12));
        requests.put("Kafka Metadata", kafka(metadata(), 12));
        requests.put("Kafka DescribeGroups", kafka(describeGroups(), 5));
        requests.put("Kafka OffsetFetch", kafka(offsetFetch(), 8));
        requests.put("gRPC unknown topics", unknownTopics());
        requests.put("gRPC colliding names", collidingNames());
        requests.put("gRPC compressed batch", produceOnce(COMPACTED_TOPIC, compressedBatch()));
        requests.put("gRPC validated payload", produceOnce(VALIDATED_TOPIC, payload()));
        requests.put("registry", this::lookUpSchema);
        return requests;
    }

    private Supplier<String> kafka(ApiMessage request, int version) {
        Frame frame = Frame.of(request, version);
        return () -> call(frame, KAFKA_ATTEMPTS);
    }

    /** Retries like a Kafka client: a node closes a connection that waits too long for memory. */
    private String call(Frame frame, int attempts) {
        try (KafkaSocket socket = new KafkaSocket(address)) {
            return new TreeSet<>(socket.call(frame).keySet()).toString();
        } catch (UncheckedIOException failure) {
            boolean closed =
                    failure.getCause() instanceof EOFException
                            || failure.getCause() instanceof SocketException;
            if (!closed || attempts == 1) {
                throw failure;
            }
            return call(frame, attempts - 1);
        }
    }

    private static ApiMessage produce() {
        byte[] value = new byte[50 * MIB - 1_024];
        MemoryRecords batch = MemoryRecords.withRecords(Compression.NONE, new SimpleRecord(value));
        TopicProduceData topic = new TopicProduceData().setName(LARGE_TOPIC);
        for (int i = 0; i < 2; i++) {
            topic.partitionData().add(new PartitionProduceData().setIndex(i).setRecords(batch));
        }
        ProduceRequestData request = new ProduceRequestData().setAcks((short) 1);
        request.setTimeoutMs(60_000).topicData().add(topic);
        return request;
    }

    private static ApiMessage metadata() {
        return new MetadataRequestData()
                .setAllowAutoTopicCreation(false)
                .setTopics(
                        range(0, 131_072)
                                .mapToObj(i -> new MetadataRequestTopic().setName(name(i, 249)))
                                .toList());
    }

    private static ApiMessage describeGroups() {
        return new DescribeGroupsRequestData()
                .setGroups(range(0, 100_000).mapToObj(i -> name(i, 255)).toList());
    }

    /** A small request for the whole offset store. */
    private static ApiMessage offsetFetch() {
        return new OffsetFetchRequestData()
                .setGroups(
                        range(0, 600)
                                .mapToObj(StoreFiller::offsetGroup)
                                .map(id -> new OffsetFetchRequestGroup().setGroupId(id))
                                .map(group -> group.setTopics(null))
                                .toList());
    }

    private static Supplier<String> grpc(Supplier<String> call) {
        return () -> {
            try {
                return call.get();
            } catch (StatusRuntimeException rejected) {
                return RejectionCodec.fromThrowable(rejected).code().name();
            }
        };
    }

    private LogServiceGrpc.LogServiceBlockingStub log() {
        return LogServiceGrpc.newBlockingStub(channel)
                .withMaxInboundMessageSize(64 * MIB)
                .withDeadlineAfter(DEADLINE_SECONDS, TimeUnit.SECONDS);
    }

    private Supplier<String> unknownTopics() {
        ListOffsetsRequest.Builder builder = ListOffsetsRequest.newBuilder();
        for (int i = 0; i < 170_000; i++) {
            builder.addQueries(OffsetQuery.newBuilder().setTopic("u" + i).setLatest(true));
        }
        ListOffsetsRequest request = builder.build();
        return grpc(() -> log().listOffsets(request).getAnswers(0).getError().getReason());
    }

    /** "Aa" and "BB" have the same hash code, and so have all names that consist of them. */
    private Supplier<String> collidingNames() {
        List<String> names =
                range(1 << 17, (1 << 17) + 100_000)
                        .mapToObj(Integer::toBinaryString)
                        .map(bits -> bits.replace("0", "Aa").replace("1", "BB"))
                        .toList();
        DescribeConfigsRequest request =
                DescribeConfigsRequest.newBuilder()
                        .setResource(
                                ConfigResource.newBuilder()
                                        .setType(ConfigResourceType.CONFIG_RESOURCE_TYPE_TOPIC)
                                        .setName(LARGE_TOPIC))
                        .addAllNames(names)
                        .build();
        return grpc(() -> {
            var _ =
                    ConfigServiceGrpc.newBlockingStub(channel)
                            .withDeadlineAfter(DEADLINE_SECONDS, TimeUnit.SECONDS)
                            .describeConfigs(request);
            return OK;
        });
    }

    private static ByteBuffer compressedBatch() {
        RecordBatchBuilder batch = new RecordBatchBuilder(64);
        for (int i = 0; i < 60; i++) {
            batch.append(1, new byte[1], new byte[MIB]);
        }
        return batch.build(CompressionCodec.ZSTD);
    }

    private static ByteBuffer payload() {
        byte[] json = ("[" + "{},".repeat(4 * MIB) + "{}]").getBytes(UTF_8);
        ByteBuffer value = ByteBuffer.allocate(5 + json.length).put((byte) 0).putInt(1).put(json);
        RecordBatchBuilder batch = new RecordBatchBuilder(64);
        batch.append(1, null, value.array());
        return batch.build(CompressionCodec.ZSTD);
    }

    private Supplier<String> produceOnce(String topic, ByteBuffer batch) {
        ByteString packed = UnsafeByteOperations.unsafeWrap(batch);
        ProduceOnceRequest request =
                ProduceOnceRequest.newBuilder()
                        .addBatches(ProduceBatch.newBuilder().setTopic(topic).setPacked(packed))
                        .build();
        return grpc(() -> {
            ProduceResult result = log().produceOnce(request).getResults(0);
            return result.hasError() ? result.getError().getReason() : OK;
        });
    }

    private String lookUpSchema() {
        String body = "{\"schema\":\"\\\"int\\\"\",\"x\":[" + "{},".repeat(690_000) + "{}]}";
        try {
            HttpURLConnection call =
                    (HttpURLConnection)
                            URI.create("http://" + registry + "/subjects/s0")
                                    .toURL()
                                    .openConnection();
            call.setReadTimeout(DEADLINE_SECONDS * 1_000);
            call.setRequestProperty("Content-Type", "application/json");
            call.setDoOutput(true);
            call.getOutputStream().write(body.getBytes(UTF_8));
            int status = call.getResponseCode();
            String answer =
                    status == HttpURLConnection.HTTP_UNAVAILABLE
                            ? unavailable(call)
                            : Integer.toString(status);
            call.disconnect();
            return answer;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** A registry that has stopped serving has the same status as one that is short of memory. */
    private static String unavailable(HttpURLConnection call) throws IOException {
        String body = new String(call.getErrorStream().readAllBytes(), UTF_8);
        return body.contains("too many concurrent large requests") ? HTTP_BUSY : "503 " + body;
    }
}
