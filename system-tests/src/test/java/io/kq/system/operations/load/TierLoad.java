package io.kq.system.operations.load;

import static io.kq.runtime.Eventually.eventually;

import io.kq.client.KqConsumer.Position;
import io.kq.client.admin.ConfigResource;
import io.kq.client.admin.TierDescription;
import io.kq.protocol.TopicPartition;
import io.kq.system.check.Verdict;
import io.kq.system.check.ledger.Findings;
import io.kq.system.driver.transaction.Topics;
import io.kq.system.harness.ClusterUnderLoad;
import io.kq.system.harness.Companion;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;

/** Turns on tiering for the topics of the other workloads, and watches the main topic's uploads. */
public final class TierLoad implements Companion {
    /** A short local tail, so that most reads from the start go to the object store. */
    private static final Map<String, Optional<String>> CONFIGS =
            Map.of(
                    "remote.storage.enable",
                    Optional.of("true"),
                    "segment.bytes",
                    Optional.of("4096"),
                    "local.retention.bytes",
                    Optional.of("4096"));

    private final ClusterUnderLoad load;
    private final List<String> topics;
    private final Map<String, Long> uploaded = new ConcurrentHashMap<>();
    private final Repeater repeater = new Repeater();
    private final Findings findings = new Findings();
    private long onlyRemote;

    public TierLoad(ClusterUnderLoad load, List<String> topics) {
        this.load = load;
        this.topics = List.copyOf(topics);
    }

    @Override
    public void start() {
        topics.stream()
                .map(topic ->
                        load.admin().alterConfigs(ConfigResource.topic(topic), CONFIGS, false))
                .toList()
                .forEach(CompletableFuture::join);
        eventually(
                "the tiers are described",
                () -> {
                    askUploads();
                    return !uploaded.isEmpty();
                });
        repeater.every(Duration.ofSeconds(1), "tiers", this::askUploads);
    }

    /** Waits until each topic has records that are only in the object store. */
    public void awaitRemoteOnlyRecords() {
        for (String topic : topics) {
            eventually(
                    topic + " has records that are only in the object store",
                    ClusterUnderLoad.TIMEOUT,
                    () ->
                            load.admin().describeTiers(topic).join().stream()
                                    .anyMatch(TierLoad::isPartlyRemote));
        }
    }

    private static boolean isPartlyRemote(TierDescription tier) {
        return tier.remoteBytes() > 0 && tier.local().orElseThrow().startOffset() > 0;
    }

    public void askUploads() {
        for (TierDescription tier : load.admin().describeTiers(load.plan().topic()).join()) {
            uploaded.merge("uploads of " + tier.partition(), tier.remoteEndOffset(), Math::max);
        }
    }

    @Override
    public Map<String, Long> counters() {
        return load.workload().counters().isEmpty() ? Map.of() : Map.copyOf(uploaded);
    }

    /** The history checker excuses records before the log start, so that must not have moved. */
    @Override
    public void finish() {
        repeater.finish();
        Map<TopicPartition, Position> starts = new HashMap<>();
        for (String topic : topics.stream().filter(one -> !one.equals(Topics.TRIMMED)).toList()) {
            for (TierDescription tier : load.admin().describeTiers(topic).join()) {
                starts.put(tier.partition(), Position.EARLIEST);
                onlyRemote += tier.local().map(TierDescription.Local::startOffset).orElse(0L);
            }
        }
        load.admin()
                .listOffsets(starts)
                .join()
                .forEach((partition, start) -> {
                    if (start != 0) {
                        findings.violation(
                                "R1", "%s starts at %d without a deletion", partition, start);
                    }
                });
    }

    @Override
    public Map<String, Verdict> check() {
        List<String> shortfalls =
                onlyRemote == 0 ? List.of("no local segment was seen deleted") : List.of();
        return Map.of(
                "tiers",
                Verdict.of(
                        findings,
                        shortfalls,
                        onlyRemote + " offsets are only in the object store"));
    }

    @Override
    public void close() {
        repeater.close();
    }
}
