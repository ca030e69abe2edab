package io.kq.benchmark.tiered;

import io.kq.benchmark.compare.client.Batching;
import io.kq.benchmark.compare.load.Backlog;
import io.kq.benchmark.compare.load.Payloads;
import io.kq.benchmark.compare.load.Round;
import io.kq.benchmark.tiered.Store.RecordObject;
import io.kq.client.admin.TierDescription;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * A topic of one partition on node 0 that is fully uploaded. A segment and a half are also local,
 * whatever its size.
 *
 * @param objects by base offset
 */
record History(String topic, long remoteBytes, long localBytes, List<RecordObject> objects) {

    private static final int VALUE_BYTES = 1 << 10;

    /** With its share of the record and batch headers. */
    private static final int RECORD_BYTES = VALUE_BYTES + 10;

    /** Writes so many full segments, and half of another. */
    static History write(Round round, Tiers tiers, Store store, long segmentBytes, int segmentCount)
            throws IOException, InterruptedException {
        Map<String, String> configs = new HashMap<>(Tiers.ENABLED);
        configs.put("segment.bytes", Long.toString(segmentBytes));
        configs.put("local.retention.bytes", Long.toString(segmentBytes));
        List<RecordObject> others = store.list();
        String topic = round.cluster().topics().createOnFirstNode(configs);
        long recordCount = (segmentBytes * segmentCount + segmentBytes / 2) / RECORD_BYTES;
        Backlog.write(round, topic, Payloads.random(VALUE_BYTES), Batching.LARGE, 1, recordCount);
        tiers.awaitUploaded(topic, recordCount);
        TierDescription tier = tiers.awaitLocalBelow(topic, 2 * segmentBytes);
        return new History(
                topic,
                tier.remoteBytes(),
                tier.local().orElseThrow().sizeBytes(),
                store.list().stream().filter(object -> !others.contains(object)).toList());
    }

    String describe() {
        return (remoteBytes >> 20) + " MiB remote and " + (localBytes >> 20) + " MiB local";
    }

    /**
     * Adds a replica on node 1, and removes it again. Figure: {@code seconds} until it is in sync.
     */
    Map<String, Double> addReplica(Round round) throws InterruptedException {
        long startNanos = System.nanoTime();
        round.cluster().topics().reassign(topic, List.of(0, 1));
        double seconds = (System.nanoTime() - startNanos) / 1e9;
        round.cluster().topics().reassign(topic, List.of(0));
        return Map.of("seconds", seconds);
    }
}
