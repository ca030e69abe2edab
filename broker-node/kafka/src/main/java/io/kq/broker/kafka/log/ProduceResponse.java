package io.kq.broker.kafka.log;

import io.kq.broker.request.log.AppendResult;
import io.kq.broker.request.log.PartitionRef;
import io.kq.kafka.shaded.common.Uuid;
import io.kq.kafka.shaded.common.message.ProduceResponseData;
import io.kq.kafka.shaded.common.message.ProduceResponseData.BatchIndexAndErrorMessage;
import io.kq.kafka.shaded.common.message.ProduceResponseData.NodeEndpoint;
import io.kq.kafka.shaded.common.message.ProduceResponseData.PartitionProduceResponse;
import io.kq.kafka.shaded.common.message.ProduceResponseData.TopicProduceResponse;
import io.kq.kafka.shaded.common.protocol.Errors;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.record.BatchViolation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** Builds the response to one Produce request, topic by topic. */
final class ProduceResponse {

    private static final int STORAGE_ERROR_VERSION = 4;
    private static final int LEADER_HINT_VERSION = 10;

    private final short version;
    private final LeaderHints hints;
    private final ProduceResponseData response = new ProduceResponseData();

    /** Of the current topic. */
    private List<PartitionProduceResponse> partitions = List.of();

    ProduceResponse(short version, LeaderHints hints) {
        this.version = version;
        this.hints = hints;
    }

    void startTopic(String name, Uuid id) {
        partitions = new ArrayList<>();
        response.responses()
                .add(
                        new TopicProduceResponse()
                                .setName(name)
                                .setTopicId(id)
                                .setPartitionResponses(partitions));
    }

    void add(PartitionRef ref, AppendResult result) {
        PartitionProduceResponse partition =
                new PartitionProduceResponse()
                        .setIndex(ref.partition())
                        .setBaseOffset(result.baseOffset())
                        .setLogAppendTimeMs(result.appendTimeMillis())
                        .setLogStartOffset(result.logStartOffset());
        partitions.add(partition);
        RejectedException rejection = result.rejection();
        if (rejection == null) {
            return;
        }
        Errors error = error(ref, rejection);
        partition.setErrorCode(error.code());
        // A denial names the topic, which a request by id need not know.
        if (rejection.code() != ErrorCode.PERMISSION_DENIED) {
            partition
                    .setErrorMessage(rejection.getMessage())
                    .setRecordErrors(recordErrors(rejection));
        }
        if (version >= LEADER_HINT_VERSION) {
            hints.of(ref, error)
                    .ifPresent(hint ->
                            partition
                                    .currentLeader()
                                    .setLeaderId(hint.nodeId())
                                    .setLeaderEpoch(hint.leaderEpoch()));
        }
    }

    /** Clients retry CORRUPT_MESSAGE, and split a batch after MESSAGE_TOO_LARGE. */
    private Errors error(PartitionRef ref, RejectedException rejection) {
        if (BatchViolation.CHECKSUM.caused(rejection)) {
            return Errors.CORRUPT_MESSAGE;
        }
        if (BatchViolation.DECOMPRESSED_SIZE.caused(rejection)) {
            return Errors.MESSAGE_TOO_LARGE;
        }
        if (BatchViolation.TIMESTAMP.caused(rejection)) {
            return Errors.INVALID_TIMESTAMP;
        }
        if (rejection.code() == ErrorCode.CORRUPT_BATCH
                || rejection.code() == ErrorCode.INVALID_ARGUMENT) {
            return Errors.INVALID_RECORD;
        }
        Errors error = Partitions.error(ref, rejection);
        return version < STORAGE_ERROR_VERSION ? Partitions.withoutStorageError(error) : error;
    }

    /** KIP-467. Clients show the partition's message for a record that has none. */
    private static List<BatchIndexAndErrorMessage> recordErrors(RejectedException rejection) {
        String indexes = rejection.metadata().get(BatchViolation.RECORD_INDEXES);
        if (indexes == null) {
            return List.of();
        }
        return Arrays.stream(indexes.split(",", -1))
                .map(index ->
                        new BatchIndexAndErrorMessage().setBatchIndex(Integer.parseInt(index)))
                .toList();
    }

    ProduceResponseData finish(Duration throttle) {
        for (LeaderHints.Node node : hints.nodes()) {
            response.nodeEndpoints()
                    .add(
                            new NodeEndpoint()
                                    .setNodeId(node.id())
                                    .setHost(node.host())
                                    .setPort(node.port())
                                    .setRack(node.rack()));
        }
        return response.setThrottleTimeMs((int) Math.min(Integer.MAX_VALUE, throttle.toMillis()));
    }
}
