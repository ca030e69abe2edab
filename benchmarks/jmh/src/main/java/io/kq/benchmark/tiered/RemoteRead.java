package io.kq.benchmark.tiered;

import io.kq.benchmark.compare.client.Client;
import io.kq.benchmark.compare.load.Progress;
import io.kq.benchmark.compare.load.Round;
import io.kq.benchmark.tiered.Store.RecordObject;
import java.io.IOException;
import java.util.List;
import java.util.Map;

/** Two ways to read the oldest objects of a history. Figure: {@code rate} in MiB per second. */
final class RemoteRead {

    private final Store store;
    private final String topic;
    private final List<RecordObject> objects;
    private final long endOffset;
    private final long sizeBytes;

    /** Of as many whole objects as have {@code bytesMin}, which must leave out the local tail. */
    RemoteRead(Store store, History history, long bytesMin) {
        int count = 0;
        long bytes = 0;
        while (bytes < bytesMin) {
            bytes += history.objects().get(count++).sizeBytes();
        }
        this.store = store;
        this.topic = history.topic();
        this.objects = history.objects().subList(0, count);
        this.endOffset = history.objects().get(count).baseOffset();
        this.sizeBytes = bytes;
    }

    /** The time includes the wait for the first record. */
    Map<String, Double> consume(Round round) throws InterruptedException {
        try (Client.Reader reader = round.kafkaClient().reader(topic)) {
            store.relay().takeBytes();
            long startNanos = System.nanoTime();
            new Progress(1).readUntil(endOffset, reader);
            return rate(startNanos, store.relay().takeBytes());
        }
    }

    Map<String, Double> download(int parallelCount) throws IOException, InterruptedException {
        long startNanos = System.nanoTime();
        return rate(startNanos, store.download(objects, parallelCount));
    }

    private Map<String, Double> rate(long startNanos, long downloadedBytes) {
        double seconds = (System.nanoTime() - startNanos) / 1e9;
        // A node may still have the footers, which are far below a hundredth of an object.
        if (downloadedBytes < sizeBytes - sizeBytes / 100) {
            throw new IllegalStateException(
                    "Only " + downloadedBytes + " of " + sizeBytes + " bytes came from the store.");
        }
        return Map.of("rate", sizeBytes / seconds / (1 << 20));
    }
}
