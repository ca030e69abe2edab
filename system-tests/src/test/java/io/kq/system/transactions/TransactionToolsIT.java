package io.kq.system.transactions;

import static io.kq.runtime.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import io.grpc.Grpc;
import io.grpc.InsecureChannelCredentials;
import io.grpc.ManagedChannel;
import io.kq.client.admin.TransactionListing;
import io.kq.client.group.GroupOffset;
import io.kq.embedded.EmbeddedKq;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.TopicPartition;
import io.kq.protocol.rpc.RejectionCodec;
import io.kq.system.harness.EmbeddedCli;
import io.kq.system.harness.Ran;
import io.kq.v1.EndTransactionRequest;
import io.kq.v1.FetchOffsetsRequest;
import io.kq.v1.GroupServiceGrpc;
import io.kq.v1.InitTransactionsRequest;
import io.kq.v1.ListTransactionsRequest;
import io.kq.v1.ListTransactionsResponse;
import io.kq.v1.LogServiceGrpc;
import io.kq.v1.ProduceOnceRequest;
import io.kq.v1.Records;
import io.kq.v1.SendTransactionOffsetsRequest;
import io.kq.v1.TransactionOutcome;
import io.kq.v1.TransactionServiceGrpc;
import io.kq.v1.TransactionalProducer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/** Transactions through plain gRPC stubs and the command line, on one node. */
@Tag("rotation")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class TransactionToolsIT {

    private EmbeddedKq node;
    private NativeClients clients;
    private ManagedChannel channel;
    private TransactionServiceGrpc.TransactionServiceBlockingStub stub;
    private EmbeddedCli cli;

    @BeforeAll
    void start() {
        node = EmbeddedKq.builder().setting("coordination.shards", "2").start();
        clients = new NativeClients(node.address(0));
        channel =
                Grpc.newChannelBuilder(node.address(0), InsecureChannelCredentials.create())
                        .build();
        stub = TransactionServiceGrpc.newBlockingStub(channel);
        cli = EmbeddedCli.against(node.address(0));
    }

    @AfterAll
    void stop() {
        channel.shutdownNow();
        clients.close();
        node.close();
    }

    private Ran run(String line) {
        return cli.run(List.of(line.split(" ")), "");
    }

    private String output(String line) {
        return cli.output(line.split(" "));
    }

    private TransactionalProducer init(String id) {
        return stub.initTransactions(
                        InitTransactionsRequest.newBuilder()
                                .setTransactionalId(id)
                                .setTimeoutMs(600_000)
                                .build())
                .getProducer();
    }

    private TransactionalProducer end(TransactionalProducer producer, TransactionOutcome outcome) {
        return stub.endTransaction(
                        EndTransactionRequest.newBuilder()
                                .setProducer(producer)
                                .setOutcome(outcome)
                                .build())
                .getProducer();
    }

    /** Writes the first record of a transaction to partition 0. */
    private void produce(TransactionalProducer producer, String topic, String value) {
        Records.Builder records =
                Records.newBuilder()
                        .setProducerId(producer.getProducerId())
                        .setProducerEpoch(producer.getProducerEpoch());
        records.addRecordsBuilder().setValue(ByteString.copyFromUtf8(value));
        ProduceOnceRequest.Builder request = ProduceOnceRequest.newBuilder();
        request.addBatchesBuilder()
                .setTopic(topic)
                .setTransactionalId(producer.getTransactionalId())
                .setPlain(records);
        eventually(
                "the partition has a leader",
                () ->
                        !LogServiceGrpc.newBlockingStub(channel)
                                .produceOnce(request.build())
                                .getResults(0)
                                .hasError());
    }

    private static void assertRejected(ErrorCode code, ThrowingCallable call) {
        assertThatThrownBy(call)
                .satisfies(error ->
                        assertThat(RejectionCodec.fromThrowable(error).code()).isEqualTo(code));
    }

    @Test
    void plainStubsCommitRecordsAndOffsets() {
        clients.createTopics("plain");
        TransactionalProducer first = init("plain");
        produce(first, "plain", "aborted");
        TransactionalProducer second = end(first, TransactionOutcome.TRANSACTION_OUTCOME_ABORT);
        produce(second, "plain", "committed");
        SendTransactionOffsetsRequest.Builder offsets =
                SendTransactionOffsetsRequest.newBuilder().setProducer(second).setGroup("plain");
        offsets.addOffsetsBuilder().setTopic("plain").setPartition(1).setOffset(7);
        stub.sendTransactionOffsets(offsets.build());
        GroupServiceGrpc.GroupServiceBlockingStub groups =
                GroupServiceGrpc.newBlockingStub(channel);
        FetchOffsetsRequest stable =
                FetchOffsetsRequest.newBuilder().setGroup("plain").setRequireStable(true).build();
        assertRejected(ErrorCode.UNSTABLE_OFFSET_COMMIT, () -> groups.fetchOffsets(stable));

        TransactionalProducer third = end(second, TransactionOutcome.TRANSACTION_OUTCOME_COMMIT);

        assertThat(end(second, TransactionOutcome.TRANSACTION_OUTCOME_COMMIT))
                .as("repeated")
                .isEqualTo(third);
        eventually("the offset", () -> groups.fetchOffsets(stable).getOffsets(0).getOffset() == 7);
        clients.awaitState("plain", TransactionListing.State.COMPLETE_COMMIT);
        String consume = "consume -t plain --from-beginning --until-end";
        assertThat(output(consume).lines()).containsExactly("aborted", "committed");
        assertThat(output(consume + " --isolation-level read_committed").lines())
                .containsExactly("committed");
        assertThat(
                        output(
                                        consume
                                                + " --group g --consumer-property"
                                                + " isolation.level=read_committed")
                                .lines())
                .containsExactly("committed");
    }

    @Test
    void invalidRequestsOpenNothing() {
        clients.createTopics("invalid");
        TransactionalProducer producer = init("invalid");
        SendTransactionOffsetsRequest.Builder offsets =
                SendTransactionOffsetsRequest.newBuilder()
                        .setProducer(producer)
                        .setGroup("invalid");

        assertRejected(ErrorCode.INVALID_ARGUMENT, () -> init(""));
        assertRejected(
                ErrorCode.INVALID_ARGUMENT,
                () -> end(producer, TransactionOutcome.TRANSACTION_OUTCOME_UNSPECIFIED));
        assertRejected(
                ErrorCode.INVALID_ARGUMENT,
                () ->
                        end(
                                producer.toBuilder().setProducerEpoch(1 << 16).build(),
                                TransactionOutcome.TRANSACTION_OUTCOME_ABORT));
        assertRejected(
                ErrorCode.INVALID_TXN_STATE,
                () -> end(producer, TransactionOutcome.TRANSACTION_OUTCOME_COMMIT));
        assertRejected(
                ErrorCode.INVALID_ARGUMENT, () -> stub.sendTransactionOffsets(offsets.build()));
        offsets.addOffsetsBuilder().setTopic("invalid");
        offsets.addOffsetsBuilder().setTopic("missing");
        assertRejected(
                ErrorCode.TOPIC_NOT_FOUND, () -> stub.sendTransactionOffsets(offsets.build()));

        assertThat(clients.admin().describeTransaction("invalid").join().listing().state())
                .isEqualTo(TransactionListing.State.EMPTY);
    }

    @Test
    void listsIdsOfAllShardsInPages() {
        List<String> ids = IntStream.range(0, 7).mapToObj(i -> "page-" + i).toList();
        ids.forEach(this::init);
        ListTransactionsRequest.Builder request =
                ListTransactionsRequest.newBuilder()
                        .setPageSize(2)
                        .setTransactionalIdPattern("page-.*");

        List<String> listed = new ArrayList<>();
        do {
            ListTransactionsResponse page = stub.listTransactions(request.build());
            assertThat(page.getTransactionsCount()).isBetween(1, 2);
            page.getTransactionsList().forEach(one -> listed.add(one.getTransactionalId()));
            request.setPageToken(page.getNextPageToken());
        } while (!request.getPageToken().isEmpty());

        assertThat(listed).isEqualTo(ids);
    }

    @Test
    void anOperatorFindsAndAbortsATransaction() {
        clients.createTopics("stuck");
        produce(init("stuck"), "stuck", "v");

        assertThat(
                        output("transactions list --open --transactional-id-pattern st.*")
                                .lines()
                                .skip(1))
                .singleElement()
                .asString()
                .matches("stuck +Ongoing +\\d+ s +\\d+ +0 +0");
        assertThat(output("transactions describe --transactional-id stuck"))
                .containsPattern("Partitions: +stuck-0\n");
        assertThat(output("kafka-transactions.sh describe --transactional-id stuck -o json"))
                .contains(
                        "\"state\":\"Ongoing\"",
                        "\"partitions\":[{\"topic\":\"stuck\",\"partition\":0}]");
        assertThat(output("describe-producers -t stuck -o jsonl"))
                .contains("\"transactionStartOffset\":0");
        assertThat(run("transactions abort -t stuck --partition 0 --start-offset 0").err())
                .contains(
                        "would break its atomicity",
                        "next: kq transactions abort --transactional-id stuck");

        assertThat(output("transactions abort --transactional-id stuck -o json"))
                .isEqualTo("{\"transactionalId\":\"stuck\",\"aborted\":true}\n");

        assertThat(clients.readCommitted("stuck")).isEmpty();
        assertThat(run("transactions abort -t stuck --partition 0 --start-offset 0").exitCode())
                .isEqualTo(4);
        assertThat(run("transactions describe --transactional-id nobody").exitCode()).isEqualTo(3);
        assertThat(run("transactions abort --transactional-id stuck -t stuck").exitCode())
                .isEqualTo(2);
        assertThat(run("transactions list --transactional-id-pattern (").err())
                .contains("INVALID_ARGUMENT");
    }

    @Test
    void theDoctorNamesTheTransactionThatBlocksAGroup() {
        clients.createTopics("blocked");
        clients.admin()
                .setGroupOffsets(
                        "readers",
                        Map.of(new TopicPartition("blocked", 0), GroupOffset.of(0)),
                        false)
                .join();
        produce(init("blocker"), "blocked", "v");

        eventually(
                "the finding",
                () ->
                        run("doctor")
                                .out()
                                .matches(
                                        "(?s).*Transaction 'blocker' has been open for \\d+ s, and"
                                                + " blocks read_committed consumers of blocked-0"
                                                + " \\(group readers\\).*"));
    }

    @Test
    void aTrailingMarkerIsNoLag() {
        clients.createTopics("idle");
        TopicPartition partition = new TopicPartition("idle", 0);
        TransactionalProducer producer = init("idle");
        produce(producer, "idle", "v");
        end(producer, TransactionOutcome.TRANSACTION_OUTCOME_COMMIT);
        eventually("the marker", () -> output("offsets --topic idle").contains("idle:0:2"));

        for (int read = 0; read <= 2; read++) {
            clients.admin()
                    .setGroupOffsets("idle", Map.of(partition, GroupOffset.of(read)), false)
                    .join();
            assertThat(output("groups --describe --group idle"))
                    .as("current offset, log end offset and lag")
                    .containsPattern("idle +0 +" + read + " +2 +" + (read == 0 ? 1 : 0) + "\\b");
        }
    }

    @Test
    void errorsNameTheCommandThatHelps() {
        init("unused");

        assertThat(run("transactions abort --transactional-id unused").err())
                .contains("next: kq transactions list --open");
        assertThat(run("kafka-transactions find-hanging").err()).contains("next: kq doctor");
    }
}
