package io.kq.system.hostile;

import static java.util.stream.IntStream.range;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.util.concurrent.Futures;
import com.google.common.util.concurrent.UncheckedExecutionException;
import com.google.protobuf.ByteString;
import io.grpc.ManagedChannel;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.rpc.RejectionCodec;
import io.kq.system.hostile.KafkaSocket.Frame;
import io.kq.v1.AclBinding;
import io.kq.v1.AclOperation;
import io.kq.v1.AclPatternType;
import io.kq.v1.AclPermission;
import io.kq.v1.AclResourceType;
import io.kq.v1.AclServiceGrpc;
import io.kq.v1.CreateAclsRequest;
import io.kq.v1.CreateTopicRequest;
import io.kq.v1.InitTransactionsRequest;
import io.kq.v1.LogServiceGrpc;
import io.kq.v1.ProduceBatch;
import io.kq.v1.ProduceOnceRequest;
import io.kq.v1.ProduceResult;
import io.kq.v1.Record;
import io.kq.v1.Records;
import io.kq.v1.RegisterSchemaRequest;
import io.kq.v1.Schema;
import io.kq.v1.SchemaFormat;
import io.kq.v1.SchemaServiceGrpc;
import io.kq.v1.SchemaSubmission;
import io.kq.v1.TopicServiceGrpc;
import io.kq.v1.TransactionServiceGrpc;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.Future;
import java.util.function.IntFunction;
import org.apache.kafka.common.message.AlterClientQuotasRequestData;
import org.apache.kafka.common.message.AlterClientQuotasRequestData.EntityData;
import org.apache.kafka.common.message.AlterClientQuotasRequestData.EntryData;
import org.apache.kafka.common.message.AlterClientQuotasRequestData.OpData;
import org.apache.kafka.common.message.AlterUserScramCredentialsRequestData;
import org.apache.kafka.common.message.AlterUserScramCredentialsRequestData.ScramCredentialUpsertion;
import org.apache.kafka.common.message.JoinGroupRequestData;
import org.apache.kafka.common.message.JoinGroupRequestData.JoinGroupRequestProtocol;
import org.apache.kafka.common.message.OffsetCommitRequestData;
import org.apache.kafka.common.message.OffsetCommitRequestData.OffsetCommitRequestPartition;
import org.apache.kafka.common.message.OffsetCommitRequestData.OffsetCommitRequestTopic;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;

/** Adds entries to one store after the other, each until the node says that it is full. */
record StoreFiller(ManagedChannel channel, KafkaSocket kafka) {

    /** The topic whose partitions the groups commit. */
    static final String WIDE_TOPIC = "wide";

    static final int WIDE_PARTITIONS = 1_000;

    /** A limit that does not come within this many steps is missing. */
    private static final int STEPS_MAX = 2_000;

    static String name(int number, int length) {
        String digits = Integer.toString(number);
        return digits + "x".repeat(length - digits.length());
    }

    static String offsetGroup(int number) {
        return "offsets-" + number;
    }

    /** Makes {@code window} calls at a time. */
    private static void untilRejected(int window, IntFunction<Future<?>> call) {
        for (int step = 0; step < STEPS_MAX; step++) {
            List<Future<?>> calls =
                    range(step * window, (step + 1) * window).mapToObj(call).toList();
            if (calls.stream().filter(StoreFiller::isRejected).count() > 0) {
                return;
            }
        }
        throw new AssertionError("The store has no limit.");
    }

    private static boolean isRejected(Future<?> call) {
        try {
            Object _ = Futures.getUnchecked(call);
            return false;
        } catch (UncheckedExecutionException failure) {
            RejectedException rejection =
                    RejectionCodec.fromThrowable(Objects.requireNonNull(failure.getCause()));
            assertThat(rejection.code()).as("%s", rejection).isEqualTo(ErrorCode.LIMIT_EXCEEDED);
            return true;
        }
    }

    /** Goes on until so many requests in a row are rejected, which covers every shard. */
    void untilKafkaRejects(int version, int inARow, IntFunction<ApiMessage> request) {
        int rejected = 0;
        for (int step = 0; rejected < inARow; step++) {
            assertThat(step).as("steps without a limit").isLessThan(STEPS_MAX);
            Set<Errors> errors = kafka.call(Frame.of(request.apply(step), version)).keySet();
            assertThat(errors).isSubsetOf(Errors.NONE, Errors.POLICY_VIOLATION);
            rejected = errors.contains(Errors.POLICY_VIOLATION) ? rejected + 1 : 0;
        }
    }

    Future<?> register(String subject, SchemaFormat format, String text) {
        SchemaSubmission.Builder schema =
                SchemaSubmission.newBuilder()
                        .setSubject(subject)
                        .setDefinition(Schema.newBuilder().setType(format).setText(text));
        return SchemaServiceGrpc.newFutureStub(channel)
                .registerSchema(RegisterSchemaRequest.newBuilder().setSchema(schema).build());
    }

    void schemas() {
        String doc = "x".repeat(500_000);
        untilRejected(
                1,
                i ->
                        register(
                                "s" + i,
                                SchemaFormat.SCHEMA_FORMAT_AVRO,
                                "{\"type\":\"record\",\"name\":\"R%d\",\"doc\":\"%s\",\"fields\":[]}"
                                        .formatted(i, doc)));
    }

    void acls() {
        int each = 1_024;
        untilRejected(
                1,
                step -> {
                    CreateAclsRequest.Builder request = CreateAclsRequest.newBuilder();
                    range(step * each, (step + 1) * each).forEach(i -> request.addAcls(acl(i)));
                    return AclServiceGrpc.newFutureStub(channel).createAcls(request.build());
                });
    }

    private static AclBinding.Builder acl(int number) {
        return AclBinding.newBuilder()
                .setResourceType(AclResourceType.ACL_RESOURCE_TYPE_TOPIC)
                .setResourceName(name(number, 249))
                .setPatternType(AclPatternType.ACL_PATTERN_TYPE_LITERAL)
                .setPrincipal("User:" + name(number, 250))
                .setOperation(AclOperation.ACL_OPERATION_READ)
                .setPermission(AclPermission.ACL_PERMISSION_ALLOW);
    }

    void transactionalIds() {
        untilRejected(
                500,
                i ->
                        TransactionServiceGrpc.newFutureStub(channel)
                                .initTransactions(
                                        InitTransactionsRequest.newBuilder()
                                                .setTransactionalId(name(i, 1_000))
                                                .setTimeoutMs(60_000)
                                                .build()));
    }

    void partitions() {
        untilRejected(
                1,
                i ->
                        TopicServiceGrpc.newFutureStub(channel)
                                .createTopic(
                                        CreateTopicRequest.newBuilder()
                                                .setName("topic-" + i)
                                                .setPartitionCount(250)
                                                .build()));
    }

    /** Without metadata, whose estimate is generous. */
    void offsets() {
        List<OffsetCommitRequestPartition> partitions =
                range(0, WIDE_PARTITIONS)
                        .mapToObj(i -> new OffsetCommitRequestPartition().setPartitionIndex(i))
                        .toList();
        OffsetCommitRequestTopic topic =
                new OffsetCommitRequestTopic().setName(WIDE_TOPIC).setPartitions(partitions);
        untilKafkaRejects(
                8,
                16,
                i ->
                        new OffsetCommitRequestData()
                                .setGroupId(offsetGroup(i))
                                .setTopics(List.of(topic)));
    }

    void members() {
        untilKafkaRejects(
                3,
                16,
                i -> {
                    JoinGroupRequestData join =
                            new JoinGroupRequestData()
                                    .setGroupId("members-" + i)
                                    .setProtocolType("test")
                                    .setSessionTimeoutMs(1_800_000)
                                    .setRebalanceTimeoutMs(1_800_000);
                    join.protocols()
                            .add(
                                    new JoinGroupRequestProtocol()
                                            .setName("test")
                                            .setMetadata(new byte[200_000]));
                    return join;
                });
    }

    void users() {
        untilKafkaRejects(
                0,
                1,
                step ->
                        new AlterUserScramCredentialsRequestData()
                                .setUpsertions(
                                        range(step * 200, (step + 1) * 200)
                                                .mapToObj(StoreFiller::user)
                                                .toList()));
    }

    private static ScramCredentialUpsertion user(int number) {
        return new ScramCredentialUpsertion()
                .setName(name(number, 250))
                .setMechanism((byte) 1)
                .setIterations(4_096)
                .setSalt(new byte[32])
                .setSaltedPassword(new byte[32]);
    }

    void quotas() {
        untilKafkaRejects(
                1,
                1,
                step ->
                        new AlterClientQuotasRequestData()
                                .setEntries(
                                        range(step * 200, (step + 1) * 200)
                                                .mapToObj(StoreFiller::quota)
                                                .toList()));
    }

    private static EntryData quota(int number) {
        return new EntryData()
                .setEntity(
                        List.of(
                                new EntityData()
                                        .setEntityType("client-id")
                                        .setEntityName(name(number, 250))))
                .setOps(List.of(new OpData().setKey("producer_byte_rate").setValue(1_000_000)));
    }

    /** This store evicts instead of rejecting, so the caller says how many to add. */
    void producers(int count) {
        int each = 5_000;
        Record record = Record.newBuilder().setValue(ByteString.EMPTY).build();
        for (int first = 0; first < count; first += each) {
            ProduceOnceRequest.Builder request = ProduceOnceRequest.newBuilder();
            for (int id = first; id < first + each; id++) {
                request.addBatches(
                        ProduceBatch.newBuilder()
                                .setTopic(WIDE_TOPIC)
                                .setPartition(id % 10)
                                .setPlain(
                                        Records.newBuilder().setProducerId(id).addRecords(record)));
            }
            assertThat(
                            LogServiceGrpc.newBlockingStub(channel)
                                    .produceOnce(request.build())
                                    .getResultsList())
                    .noneMatch(ProduceResult::hasError);
        }
    }
}
