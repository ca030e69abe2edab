package io.kq.benchmark.tiered;

import io.kq.client.KqAdmin;
import io.kq.client.admin.TierDescription;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/** Waits for the state of tiered topics. It waits without limit. */
record Tiers(KqAdmin admin) {

    /** The topic configs that upload a topic and keep all of it. */
    static final Map<String, String> ENABLED =
            Map.of("remote.storage.enable", "true", "retention.ms", "-1");

    /** More frequent requests would add to the brokers' measured CPU time. */
    private static final long POLL_MILLIS = 200;

    void awaitUploaded(String topic, long recordCount) throws InterruptedException {
        await(
                topic,
                all ->
                        all.stream().mapToLong(one -> Math.max(0, one.remoteEndOffset())).sum()
                                >= recordCount);
    }

    /** Returns the first partition, once local retention has made it smaller than this. */
    TierDescription awaitLocalBelow(String topic, long bytes) throws InterruptedException {
        return await(
                        topic,
                        all ->
                                all.get(0)
                                        .local()
                                        .filter(one -> one.sizeBytes() < bytes)
                                        .isPresent())
                .get(0);
    }

    private List<TierDescription> await(String topic, Predicate<List<TierDescription>> condition)
            throws InterruptedException {
        while (true) {
            List<TierDescription> partitions = admin.describeTiers(topic).join();
            if (condition.test(partitions)) {
                return partitions;
            }
            Thread.sleep(POLL_MILLIS);
        }
    }
}
