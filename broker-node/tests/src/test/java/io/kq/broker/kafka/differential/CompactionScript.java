package io.kq.broker.kafka.differential;

import com.google.gson.JsonObject;
import io.kq.kafka.shaded.common.compress.Compression;
import io.kq.kafka.shaded.common.message.FetchResponseData.PartitionData;
import io.kq.kafka.shaded.common.protocol.ApiKeys;
import io.kq.kafka.shaded.common.record.internal.MemoryRecords;
import io.kq.kafka.shaded.common.record.internal.RecordBatch;
import io.kq.kafka.shaded.common.record.internal.SimpleRecord;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * A compacted partition. Each round writes one segment, rolls it with a later timestamp, and waits
 * until the cleaner has passed over it.
 */
final class CompactionScript {

    /**
     * Enough passes to remove a transaction's records, then expire its marker, then remove that.
     */
    private static final int PASSES_TO_EXPIRE = 4;

    private final Session session;
    private final boolean expiresTombstones;
    private final Log log;
    private final List<Producer> idempotent = new ArrayList<>();
    private final List<Producer> transactional = new ArrayList<>();
    private long segmentTimestamp = Log.FIRST_TIMESTAMP;
    private int written;

    CompactionScript(Session session) {
        this.session = session;
        this.expiresTombstones = session.chance(35);
        Topic topic =
                Topic.create(
                        session,
                        session.name("compacted"),
                        "compacted",
                        1,
                        Map.of(
                                "cleanup.policy",
                                "compact",
                                "min.cleanable.dirty.ratio",
                                "0.0",
                                "delete.retention.ms",
                                expiresTombstones ? "0" : "86400000"));
        this.log = new Log(session, topic, 0);
        for (int i = session.between(0, 2); i > 0; i--) {
            idempotent.add(Producer.idempotent(session, "idempotent" + i));
        }
        for (int i = session.between(-1, 2); i > 0; i--) {
            transactional.add(Producer.transactional(session, "transactional" + i, 300_000));
        }
    }

    void run() {
        for (int round = session.between(1, 2); round > 0; round--) {
            for (int i = session.between(4, 14); i > 0; i--) {
                write();
            }
            transactional.stream()
                    .filter(Producer::isOpen)
                    .forEach(producer -> producer.end("with records", session.chance(50)));
            for (int pass = expiresTombstones ? PASSES_TO_EXPIRE : 1; pass > 0; pass--) {
                compact();
            }
            read(0);
            read(session.between(0, (int) log.end() - 1));
            String when =
                    expiresTombstones && !transactional.isEmpty()
                            ? "while markers expire"
                            : "after compaction";
            log.lookUp(
                    "by time " + when, Log.FIRST_TIMESTAMP + 5L * session.between(0, 2 * written));
            log.lookUp("after compaction", session.between(-3, -1));
        }
        session.call(
                "without a key",
                log.produce(
                        MemoryRecords.withRecords(
                                Compression.NONE,
                                Log.record(segmentTimestamp, "k", "v"),
                                Log.record(segmentTimestamp, null, "v"))),
                session.version(ApiKeys.PRODUCE));
        log.topic().discard(session);
    }

    private void write() {
        SimpleRecord[] records = new SimpleRecord[session.between(1, 3)];
        for (int i = 0; i < records.length; i++) {
            records[i] =
                    Log.record(
                            segmentTimestamp + 10L * written++,
                            "k" + session.between(0, 4),
                            session.chance(15) ? null : "v" + written);
        }
        Compression codec = session.chance(25) ? Compression.lz4().build() : Compression.NONE;
        if (!transactional.isEmpty() && session.chance(50)) {
            Producer producer = session.pick(transactional);
            producer.write("transactional", log, codec, records);
            if (session.chance(50)) {
                producer.end("with records", session.chance(50));
            }
        } else if (!idempotent.isEmpty() && session.chance(70)) {
            session.pick(idempotent).write("idempotent", log, codec, records);
        } else {
            session.call(
                    "plain",
                    log.produce(MemoryRecords.withRecords(codec, records)),
                    session.version(ApiKeys.PRODUCE));
        }
    }

    /** A record that is overwritten at the segment's end shows when the pass is complete. */
    private void compact() {
        long overwritten = append("probe");
        append("probe");
        segmentTimestamp += 2 * Topic.SEGMENT_MILLIS;
        append("roll");
        session.await(
                "the log is compacted",
                () -> {
                    List<Long> offsets =
                            Log.delivered(
                                    Log.fetched(session.send(log.fetch(overwritten, false), 12)),
                                    overwritten);
                    return offsets.contains(overwritten + 1) && !offsets.contains(overwritten);
                });
    }

    private long append(String key) {
        return Log.baseOffset(
                session.send(
                        log.produce(
                                MemoryRecords.withRecords(
                                        Compression.NONE, Log.record(segmentTimestamp, key, "v"))),
                        12));
    }

    /** Reads to the end in as many fetches as it takes: a response may end with any segment. */
    private void read(long fromOffset) {
        boolean readsCommitted = session.chance(50);
        int version = session.version(ApiKeys.FETCH);
        boolean oneBatchAtATime = session.chance(30);
        JsonObject summary =
                session.summary(
                        "Fetch v"
                                + version
                                + " after compaction"
                                + (expiresTombstones ? " and expiry" : "")
                                + (readsCommitted ? ", read_committed" : ""));
        JsonObject batches = new JsonObject();
        List<Long> delivered = new ArrayList<>();
        long end = log.end();
        for (long offset = fromOffset; offset < end; ) {
            Exchange exchange =
                    session.send(
                            log.fetch(offset, readsCommitted)
                                    .setMaxBytes(oneBatchAtATime ? 1 : 1 << 20),
                            version);
            PartitionData fetched = Log.fetched(exchange);
            List<RecordBatch> received = Log.batches(fetched);
            if (received.stream().allMatch(batch -> batch.countOrNull() == 0)) {
                summary.addProperty("hadResponseWithoutRecords", true);
            }
            session.normalize(exchange)
                    .getAsJsonObject("responses")
                    .getAsJsonObject("compacted")
                    .getAsJsonObject("partitions")
                    .getAsJsonObject("0")
                    .getAsJsonObject("records")
                    .asMap()
                    .forEach(batches::add);
            delivered.addAll(Log.delivered(fetched, offset));
            offset = received.get(received.size() - 1).nextOffset();
        }
        summary.add("records", batches);
        summary.addProperty("delivered", delivered.toString());
    }
}
