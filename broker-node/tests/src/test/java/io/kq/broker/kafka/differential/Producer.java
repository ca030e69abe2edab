package io.kq.broker.kafka.differential;

import io.kq.kafka.shaded.common.compress.Compression;
import io.kq.kafka.shaded.common.message.AddOffsetsToTxnRequestData;
import io.kq.kafka.shaded.common.message.AddPartitionsToTxnRequestData;
import io.kq.kafka.shaded.common.message.AddPartitionsToTxnRequestData.AddPartitionsToTxnTopic;
import io.kq.kafka.shaded.common.message.DescribeTransactionsRequestData;
import io.kq.kafka.shaded.common.message.DescribeTransactionsResponseData;
import io.kq.kafka.shaded.common.message.EndTxnRequestData;
import io.kq.kafka.shaded.common.message.EndTxnResponseData;
import io.kq.kafka.shaded.common.message.InitProducerIdRequestData;
import io.kq.kafka.shaded.common.message.InitProducerIdResponseData;
import io.kq.kafka.shaded.common.message.TxnOffsetCommitRequestData;
import io.kq.kafka.shaded.common.message.TxnOffsetCommitRequestData.TxnOffsetCommitRequestPartition;
import io.kq.kafka.shaded.common.message.TxnOffsetCommitRequestData.TxnOffsetCommitRequestTopic;
import io.kq.kafka.shaded.common.protocol.ApiKeys;
import io.kq.kafka.shaded.common.protocol.Errors;
import io.kq.kafka.shaded.common.record.internal.MemoryRecords;
import io.kq.kafka.shaded.common.record.internal.SimpleRecord;
import java.util.List;

/** An idempotent or transactional producer that writes to at most one partition. */
final class Producer {

    private final Session session;
    private final String name;

    /** Null if it is only idempotent. */
    private final String transactionalId;

    /**
     * Whether it follows KIP-890: partitions join implicitly, and each transaction has an epoch.
     */
    private final boolean usesVersion2;

    private long id = -1;
    private short epoch = -1;
    private int sequence;
    private boolean open;
    private boolean hasPartition;

    private Producer(Session session, String name, String transactionalId) {
        this.session = session;
        this.name = name;
        this.transactionalId = transactionalId;
        this.usesVersion2 = session.chance(50);
    }

    static Producer idempotent(Session session, String name) {
        return new Producer(session, name, null).init("of an idempotent producer", 60_000);
    }

    static Producer transactional(Session session, String name, int timeoutMillis) {
        return new Producer(session, name, session.name(name))
                .init("of a new transactional id", timeoutMillis);
    }

    /** Starts another process with the same transactional id, which fences this one. */
    Producer successor() {
        Producer next =
                new Producer(session, name, transactionalId)
                        .init(open ? "during a transaction" : "between transactions", 60_000);
        session.awaitNextMillisecond();
        return next;
    }

    private Producer init(String situation, int timeoutMillis) {
        InitProducerIdRequestData request =
                new InitProducerIdRequestData()
                        .setTransactionalId(transactionalId)
                        .setTransactionTimeoutMs(timeoutMillis);
        int version = session.version(ApiKeys.INIT_PRODUCER_ID);
        Exchange exchange =
                session.repeat(
                        "a producer id",
                        () -> session.send(request, version),
                        result ->
                                !session.has(result, Errors.CONCURRENT_TRANSACTIONS)
                                        && !session.has(
                                                result, Errors.COORDINATOR_LOAD_IN_PROGRESS));
        InitProducerIdResponseData response = exchange.as(InitProducerIdResponseData.class);
        id = response.producerId();
        epoch = response.producerEpoch();
        session.alias(id, name);
        session.record(situation, exchange);
        return this;
    }

    boolean isOpen() {
        return open;
    }

    /** Returns the records' first offset, or -1 after an error. */
    long write(String situation, Log log, Compression codec, SimpleRecord... records) {
        if (transactionalId != null && !usesVersion2 && !hasPartition) {
            addPartition(situation, log);
        }
        long offset = writeAt(situation, log, 0, codec, records);
        if (offset >= 0) {
            sequence += records.length;
            open = transactionalId != null;
            hasPartition = open;
        }
        return offset;
    }

    /**
     * Sends records whose sequence is {@code shift} away from the next one, and keeps its state.
     */
    long writeAt(String situation, Log log, int shift, Compression codec, SimpleRecord... records) {
        MemoryRecords batch =
                transactionalId == null
                        ? MemoryRecords.withIdempotentRecords(
                                codec, id, epoch, sequence + shift, records)
                        : MemoryRecords.withTransactionalRecords(
                                codec, id, epoch, sequence + shift, records);
        int version = usesVersion2 ? session.between(12, 13) : session.between(7, 11);
        return Log.baseOffset(
                session.callPatiently(
                        situation,
                        log.produce(batch).setTransactionalId(transactionalId),
                        version));
    }

    private void addPartition(String situation, Log log) {
        AddPartitionsToTxnRequestData request =
                new AddPartitionsToTxnRequestData()
                        .setV3AndBelowTransactionalId(transactionalId)
                        .setV3AndBelowProducerId(id)
                        .setV3AndBelowProducerEpoch(epoch);
        request.v3AndBelowTopics()
                .add(
                        new AddPartitionsToTxnTopic()
                                .setName(log.topic().name())
                                .setPartitions(List.of(log.partition())));
        session.callPatiently(situation, request, session.between(0, 3));
    }

    void commitOffset(
            String situation, Offsets.Sender sender, Topic topic, int partition, long offset) {
        if (!usesVersion2) {
            session.callPatiently(
                    situation,
                    new AddOffsetsToTxnRequestData()
                            .setTransactionalId(transactionalId)
                            .setProducerId(id)
                            .setProducerEpoch(epoch)
                            .setGroupId(sender.group()),
                    session.version(ApiKeys.ADD_OFFSETS_TO_TXN));
        }
        int oldest = sender.epoch() < 0 ? 0 : 3;
        TxnOffsetCommitRequestData request =
                new TxnOffsetCommitRequestData()
                        .setTransactionalId(transactionalId)
                        .setProducerId(id)
                        .setProducerEpoch(epoch)
                        .setGroupId(sender.group())
                        .setMemberId(sender.memberId())
                        .setGroupInstanceId(sender.instanceId())
                        .setGenerationIdOrMemberEpoch(sender.epoch())
                        .setTopics(
                                List.of(
                                        new TxnOffsetCommitRequestTopic()
                                                .setName(topic.name())
                                                .setTopicId(topic.id())
                                                .setPartitions(
                                                        List.of(
                                                                new TxnOffsetCommitRequestPartition()
                                                                        .setPartitionIndex(
                                                                                partition)
                                                                        .setCommittedOffset(
                                                                                offset)))));
        Exchange exchange =
                session.callPatiently(
                        situation,
                        request,
                        usesVersion2 ? session.between(5, 6) : session.between(oldest, 4));
        open |= !usesVersion2 || !session.normalize(exchange).toString().contains("errorCode");
    }

    /** Ends the transaction, and waits for its markers. */
    void end(String situation, boolean commits) {
        EndTxnRequestData request =
                new EndTxnRequestData()
                        .setTransactionalId(transactionalId)
                        .setProducerId(id)
                        .setProducerEpoch(epoch)
                        .setCommitted(commits);
        EndTxnResponseData response =
                session.callPatiently(
                                (commits ? "commit " : "abort ") + situation,
                                request,
                                usesVersion2 ? 5 : session.between(0, 4))
                        .as(EndTxnResponseData.class);
        if (response.errorCode() == 0 && usesVersion2) {
            epoch = response.producerEpoch();
            sequence = 0;
        }
        open = false;
        hasPartition = false;
        session.await("the markers are written", () -> !state().startsWith("Prepare"));
        session.awaitNextMillisecond();
    }

    private String state() {
        DescribeTransactionsRequestData request =
                new DescribeTransactionsRequestData().setTransactionalIds(List.of(transactionalId));
        return session.send(request, 0)
                .as(DescribeTransactionsResponseData.class)
                .transactionStates()
                .get(0)
                .transactionState();
    }
}
