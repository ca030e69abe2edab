package io.kq.broker.kafka.differential;

import io.kq.kafka.shaded.common.compress.Compression;
import io.kq.kafka.shaded.common.header.Header;
import io.kq.kafka.shaded.common.header.internals.RecordHeader;
import io.kq.kafka.shaded.common.message.FetchRequestData;
import io.kq.kafka.shaded.common.message.ListOffsetsRequestData;
import io.kq.kafka.shaded.common.protocol.ApiKeys;
import io.kq.kafka.shaded.common.record.internal.CompressionType;
import io.kq.kafka.shaded.common.record.internal.DefaultRecordBatch;
import io.kq.kafka.shaded.common.record.internal.MemoryRecords;
import io.kq.kafka.shaded.common.record.internal.SimpleRecord;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** One partition with plain, idempotent and transactional writes, its fetches and its lookups. */
final class LogScript {

    private final Session session;
    private final Log log;
    private final Producer idempotent;
    private final List<Producer> transactional = new ArrayList<>();
    private int written;
    private boolean hasDeleted;

    LogScript(Session session) {
        this.session = session;
        String timestampType = session.chance(15) ? "LogAppendTime" : "CreateTime";
        Topic topic =
                Topic.create(
                        session,
                        session.name("log"),
                        "log",
                        1,
                        Map.of("message.timestamp.type", timestampType));
        this.log = new Log(session, topic, 0);
        this.idempotent = Producer.idempotent(session, "idempotent");
        for (int i = session.between(0, 2); i > 0; i--) {
            transactional.add(Producer.transactional(session, "transactional" + i, 300_000));
        }
    }

    void run() {
        if (session.chance(15)) {
            session.call(
                    "without a timestamp",
                    log.produce(
                            MemoryRecords.withRecords(Compression.NONE, Log.record(-1, "k", "v"))),
                    session.version(ApiKeys.PRODUCE));
            lookUpLargest();
        }
        for (int i = 0; i < 50; i++) {
            session.runOneOf(
                    this::write,
                    this::writeIdempotently,
                    this::transact,
                    this::transact,
                    this::fetch,
                    this::fetch,
                    this::lookUp,
                    this::lookUp,
                    this::doSomethingRare);
        }
        log.topic().discard(session);
    }

    private long timestamp() {
        return Log.FIRST_TIMESTAMP + 10L * session.between(written / 2, written + 3);
    }

    /** Their timestamps tend to grow, but repeat and go back too. */
    private SimpleRecord[] records() {
        session.awaitNextMillisecond();
        SimpleRecord[] records = new SimpleRecord[session.between(1, 4)];
        for (int i = 0; i < records.length; i++) {
            Header[] headers =
                    session.chance(20) ? new Header[] {new RecordHeader("h", null)} : new Header[0];
            records[i] =
                    Log.record(
                            session.chance(3) ? -1 : timestamp(),
                            session.chance(20) ? null : "k" + written,
                            session.chance(10) ? null : "v",
                            headers);
            written++;
        }
        return records;
    }

    private Compression codec() {
        return Compression.of(
                        session.chance(60)
                                ? CompressionType.NONE
                                : session.pick(List.of(CompressionType.values())))
                .build();
    }

    private void write() {
        session.call(
                "plain",
                log.produce(MemoryRecords.withRecords(codec(), records())),
                session.version(ApiKeys.PRODUCE));
    }

    private void writeIdempotently() {
        SimpleRecord[] records = records();
        Compression codec = codec();
        idempotent.write("idempotent", log, codec, records);
        if (session.chance(25)) {
            idempotent.writeAt("repeated", log, -records.length, codec, records);
        } else if (session.chance(15)) {
            idempotent.writeAt("after a gap in the sequence", log, 2, codec, records);
        }
    }

    private void transact() {
        if (transactional.isEmpty()) {
            return;
        }
        int index = session.between(0, transactional.size() - 1);
        Producer producer = transactional.get(index);
        if (session.chance(6)) {
            transactional.set(index, producer.successor());
            if (producer.isOpen()) {
                producer.writeAt("of a fenced producer", log, 0, Compression.NONE, records());
            }
            producer.end("of a fenced producer", session.chance(50));
        } else if (producer.isOpen() && session.chance(55)) {
            producer.end("with records", session.chance(50));
        } else {
            producer.write("transactional", log, codec(), records());
        }
    }

    private void fetch() {
        long offset = session.between(0, (int) log.end());
        boolean readsCommitted = session.chance(50);
        String situation = readsCommitted ? "read_committed" : "read_uncommitted";
        FetchRequestData request = log.fetch(offset, readsCommitted);
        if (session.chance(25)) {
            // Below the size of any batch: compressed sizes may differ between brokers.
            int bytesMax = session.pick(List.of(0, 1, 60));
            if (session.chance(50)) {
                request.setMaxBytes(bytesMax);
            } else {
                request.topics().get(0).partitions().get(0).setPartitionMaxBytes(bytesMax);
            }
            situation += " with a tiny limit";
        } else if (session.chance(20)) {
            request.topics()
                    .get(0)
                    .partitions()
                    .get(0)
                    .setPartitionMaxBytes(session.between(100, 400));
            situation += " with a small limit";
        }
        Exchange exchange = session.send(request, session.version(ApiKeys.FETCH));
        session.record(situation, exchange)
                .addProperty("delivered", Log.delivered(Log.fetched(exchange), offset).toString());
    }

    private void lookUp() {
        session.runOneOf(
                () ->
                        log.lookUp(
                                "by time",
                                Log.FIRST_TIMESTAMP + 5L * session.between(0, 2 * written + 8)),
                () -> log.lookUp("by time", timestamp()),
                () -> log.lookUp("by an extreme time", session.pick(List.of(0L, Long.MAX_VALUE))),
                this::lookUpLargest,
                () -> log.lookUp("of an end", session.between(-2, -1)),
                () -> {
                    int special = session.between(-7, -4);
                    log.lookUp("of timestamp " + special, special);
                });
    }

    private void doSomethingRare() {
        Log absent = new Log(session, log.topic(), session.pick(List.of(-1, 1)));
        int version = session.version(ApiKeys.FETCH);
        session.runOneOf(
                this::deleteRecords,
                () -> log.deleteRecords("outside the log", session.chance(50) ? -2 : log.end() + 1),
                () ->
                        session.call(
                                "outside the log",
                                log.fetch(session.chance(50) ? -1 : log.end() + 1, false),
                                version),
                () ->
                        session.call(
                                "of a missing partition",
                                absent.fetch(0, session.chance(50)),
                                version),
                () -> absent.lookUp("of a missing partition", -1),
                () ->
                        log.findEpochEnd(
                                "of a known partition",
                                session.between(-1, 1),
                                session.between(-1, 1)),
                this::useLeaderEpoch,
                this::writeWrongly);
    }

    private void lookUpLargest() {
        String situation = "of the largest timestamp";
        if (hasDeleted) {
            situation += " after a deletion";
        } else if (log.offsetAt(0) < 0) {
            situation += " where there is none";
        }
        log.lookUp(situation, -3);
    }

    private void deleteRecords() {
        log.deleteRecords("within the log", session.between(-1, (int) log.end()));
        hasDeleted = true;
        lookUpLargest();
        for (Producer producer : transactional) {
            if (producer.isOpen()) {
                session.call(
                        "after a deletion during a transaction",
                        log.fetch(log.end(), true),
                        session.version(ApiKeys.FETCH));
                producer.end("after a deletion", session.chance(50));
            }
        }
    }

    private void useLeaderEpoch() {
        int epoch = session.between(0, 1);
        FetchRequestData fetch = log.fetch(log.end(), false);
        fetch.topics().get(0).partitions().get(0).setCurrentLeaderEpoch(epoch);
        session.call("in leader epoch " + epoch, fetch, session.between(9, 18));
        ListOffsetsRequestData lookup = log.lookup(-1);
        lookup.topics().get(0).partitions().get(0).setCurrentLeaderEpoch(epoch);
        session.call("in leader epoch " + epoch, lookup, session.between(4, 11));
    }

    private void writeWrongly() {
        MemoryRecords batch = MemoryRecords.withRecords(Compression.NONE, records());
        int version = session.version(ApiKeys.PRODUCE);
        session.runOneOf(
                () -> session.call("with acks=2", log.produce(batch).setAcks((short) 2), version),
                () -> session.call("of no batch", log.produce(MemoryRecords.EMPTY), version),
                () ->
                        session.call(
                                "to a missing partition",
                                new Log(session, log.topic(), 1).produce(batch),
                                version),
                () -> {
                    batch.buffer().putInt(DefaultRecordBatch.CRC_OFFSET, 0);
                    session.call("with a wrong checksum", log.produce(batch), version);
                });
    }
}
