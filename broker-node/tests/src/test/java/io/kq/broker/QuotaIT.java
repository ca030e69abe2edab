package io.kq.broker;

import static io.kq.runtime.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.grpc.stub.StreamObserver;
import io.kq.protocol.quota.QuotaKind;
import io.kq.v1.Acks;
import io.kq.v1.AlterQuotasRequest;
import io.kq.v1.CreateTopicRequest;
import io.kq.v1.FetchData;
import io.kq.v1.FetchOnceRequest;
import io.kq.v1.FetchRequest;
import io.kq.v1.FetchResponse;
import io.kq.v1.FetchSubscription;
import io.kq.v1.ListOffsetsRequest;
import io.kq.v1.LogServiceGrpc;
import io.kq.v1.LogServiceGrpc.LogServiceBlockingStub;
import io.kq.v1.OffsetQuery;
import io.kq.v1.ProduceBatch;
import io.kq.v1.ProduceOnceRequest;
import io.kq.v1.ProduceOnceResponse;
import io.kq.v1.ProduceRequest;
import io.kq.v1.ProduceResponse;
import io.kq.v1.QuotaChange;
import io.kq.v1.QuotaEntity;
import io.kq.v1.QuotaServiceGrpc;
import io.kq.v1.Record;
import io.kq.v1.Records;
import io.kq.v1.TopicServiceGrpc;
import java.nio.file.Path;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What clients of a small quota are told, in each of the ways to write and read. */
class QuotaIT {

    private static final String TOPIC = "orders";
    private static final int BYTES_PER_SECOND = 50_000;

    private InJvmNode node;

    @BeforeEach
    void start(@TempDir Path directory) {
        node = InJvmNode.start(directory, "admin.listener=127.0.0.1:0");
        TopicServiceGrpc.newBlockingStub(node.channel())
                .createTopic(
                        CreateTopicRequest.newBuilder()
                                .setName(TOPIC)
                                .setPartitionCount(1)
                                .setReplicationFactor(1)
                                .build());
        eventually("it has a leader", () -> !write(1).getResults(0).hasError());
    }

    @AfterEach
    void stop() {
        node.close();
        assertThat(node.faults()).isEmpty();
    }

    private void setQuota() {
        setQuota("producer_byte_rate");
    }

    private void setQuota(String name) {
        QuotaServiceGrpc.newBlockingStub(node.channel())
                .alterQuotas(
                        AlterQuotasRequest.newBuilder()
                                .setEntity(QuotaEntity.newBuilder().setClientId(""))
                                .addChanges(
                                        QuotaChange.newBuilder()
                                                .setName(name)
                                                .setValue(BYTES_PER_SECOND))
                                .build());
    }

    private static ProduceBatch.Builder batch(int sizeBytes) {
        Record record =
                Record.newBuilder().setValue(ByteString.copyFrom(new byte[sizeBytes])).build();
        return ProduceBatch.newBuilder()
                .setTopic(TOPIC)
                .setPlain(Records.newBuilder().addRecords(record));
    }

    private LogServiceBlockingStub logs() {
        return LogServiceGrpc.newBlockingStub(node.channel())
                .withDeadlineAfter(60, TimeUnit.SECONDS);
    }

    private ProduceOnceResponse write(int sizeBytes) {
        return logs().produceOnce(
                        ProduceOnceRequest.newBuilder().addBatches(batch(sizeBytes)).build());
    }

    private long recordCount() {
        return logs().listOffsets(
                        ListOffsetsRequest.newBuilder()
                                .addQueries(
                                        OffsetQuery.newBuilder().setTopic(TOPIC).setLatest(true))
                                .build())
                .getAnswers(0)
                .getOffset();
    }

    @Test
    void whoCallsOnceIsToldWhenTheNextCallIsRead() {
        assertThat(write(4 * BYTES_PER_SECOND).getThrottleTimeMs()).isZero();
        setQuota();
        eventually(
                "the quota counts",
                () -> {
                    ProduceOnceResponse answer = write(2 * BYTES_PER_SECOND);
                    assertThat(answer.getResults(0).hasError()).isFalse();
                    return answer.getThrottleTimeMs() > 0;
                });
    }

    @Test
    void fetchesReturnOnlyAFewSecondsOfTheQuota() {
        for (int i = 0; i < 10; i++) {
            write(BYTES_PER_SECOND * 9 / 10);
        }
        FetchSubscription.Builder all =
                FetchSubscription.newBuilder().setTopic(TOPIC).setOffset(1).setMaxBytes(1 << 20);
        setQuota("consumer_byte_rate");

        FetchOnceRequest once = FetchOnceRequest.newBuilder().addSubscriptions(all).build();
        assertThat(logs().fetchOnce(once).getData(0).getPlain().getRecordsCount()).isEqualTo(3);

        CompletableFuture<FetchData> first = new CompletableFuture<>();
        StreamObserver<FetchRequest> stream = fetchStream(first::complete);
        stream.onNext(FetchRequest.newBuilder().addSubscribe(all).setCreditBytes(1 << 20).build());
        eventually("the stream delivers", first::isDone);
        assertThat(first.join().getPlain().getRecordsCount()).isBetween(1, 3);
        stream.onError(new CancellationException());
    }

    @Test
    void aQuotaLimitsThePiecesOfAnOlderSubscription() {
        for (int i = 0; i < 10; i++) {
            write(BYTES_PER_SECOND * 9 / 10);
        }
        CompletableFuture<FetchData> first = new CompletableFuture<>();
        CompletableFuture<FetchData> subscribed = new CompletableFuture<>();
        StreamObserver<FetchRequest> stream =
                fetchStream(data -> (data.hasError() ? subscribed : first).complete(data));
        FetchSubscription.Builder all =
                FetchSubscription.newBuilder().setTopic(TOPIC).setOffset(1).setMaxBytes(1 << 20);
        // Without credit nothing is sent but the error of the second subscription.
        stream.onNext(
                FetchRequest.newBuilder()
                        .addSubscribe(all)
                        .addSubscribe(all.clone().setSubscriptionId(1).setPartition(9))
                        .build());
        eventually("the subscription is open", subscribed::isDone);

        setQuota("consumer_byte_rate");
        stream.onNext(FetchRequest.newBuilder().setCreditBytes(1 << 20).build());

        eventually("the stream delivers", first::isDone);
        assertThat(first.join().getPlain().getRecordsCount()).isBetween(1, 3);
        stream.onError(new CancellationException());
    }

    /** Passes on records and the errors of subscriptions. */
    private StreamObserver<FetchRequest> fetchStream(Consumer<FetchData> receiver) {
        return LogServiceGrpc.newStub(node.channel())
                .fetch(
                        new StreamObserver<>() {
                            @Override
                            public void onNext(FetchResponse response) {
                                response.getDataList().stream()
                                        .filter(data -> data.hasPlain() || data.hasError())
                                        .forEach(receiver);
                            }

                            @Override
                            public void onError(Throwable failure) {
                                // The test cancels the call, or times out.
                            }

                            @Override
                            public void onCompleted() {}
                        });
    }

    /** Nobody answers them, so nobody would notice what is missing. */
    @Test
    void whatNeedsNoAnswerIsWrittenToTheLastRecord() {
        setQuota();
        eventually("the quota counts", () -> write(2 * BYTES_PER_SECOND).getThrottleTimeMs() > 0);
        long before = recordCount();
        Queue<ProduceResponse> answers = new ConcurrentLinkedQueue<>();
        CompletableFuture<Void> ended = new CompletableFuture<>();
        StreamObserver<ProduceRequest> stream =
                LogServiceGrpc.newStub(node.channel())
                        .produce(
                                new StreamObserver<>() {
                                    @Override
                                    public void onNext(ProduceResponse answer) {
                                        answers.add(answer);
                                    }

                                    @Override
                                    public void onError(Throwable failure) {
                                        ended.completeExceptionally(failure);
                                    }

                                    @Override
                                    public void onCompleted() {
                                        ended.complete(null);
                                    }
                                });
        for (int i = 0; i < 20; i++) {
            stream.onNext(
                    ProduceRequest.newBuilder()
                            .addBatches(batch(BYTES_PER_SECOND / 5).setAcks(Acks.ACKS_NONE))
                            .build());
        }
        stream.onCompleted();
        ended.orTimeout(60, TimeUnit.SECONDS).join();
        eventually("all are there", () -> recordCount() - before == 20);
        assertThat(answers)
                .isNotEmpty()
                .allSatisfy(answer -> {
                    assertThat(answer.getResultsCount()).isZero();
                    assertThat(answer.getThrottleTimeMs()).isPositive();
                });
    }

    @Test
    void aCallOverTheRequestPercentageIsDelayedAndThenServed() {
        QuotaServiceGrpc.newBlockingStub(node.channel())
                .alterQuotas(
                        AlterQuotasRequest.newBuilder()
                                .setEntity(QuotaEntity.newBuilder().setClientId(""))
                                .addChanges(
                                        QuotaChange.newBuilder()
                                                .setName("request_percentage")
                                                .setDecimalValue(1e-6))
                                .build());

        assertThat(List.of(recordCount(), recordCount())).containsOnly(1L);

        assertThat(
                        node.node()
                                .requests()
                                .policy()
                                .traffic()
                                .pauses(QuotaKind.REQUEST_PERCENTAGE)
                                .totalSeconds())
                .isPositive();
    }
}
