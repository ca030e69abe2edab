package io.kq.system.driver.queue;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** The share groups of the workload. Both consume the same topics. */
public enum ShareGroup {
    /** Copies what it gives up to a dead-letter topic, and waits before each retry. */
    DEAD_LETTERING("dead-lettering"),
    /** Only counts what it gives up. */
    ARCHIVING("archiving");

    static final String DEAD_LETTER_TOPIC = "dlq.jobs";
    static final Duration LOCK = Duration.ofSeconds(2);

    private final String id;

    ShareGroup(String id) {
        this.id = id;
    }

    public String id() {
        return id;
    }

    Map<String, Optional<String>> configs() {
        Map<String, Optional<String>> configs = new HashMap<>();
        configs.put("share.auto.offset.reset", Optional.of("earliest"));
        configs.put("share.isolation.level", Optional.of("read_committed"));
        configs.put("share.record.lock.duration.ms", Optional.of(Long.toString(LOCK.toMillis())));
        if (this == DEAD_LETTERING) {
            configs.put("errors.deadletterqueue.topic.name", Optional.of(DEAD_LETTER_TOPIC));
            configs.put("errors.deadletterqueue.copy.record.enable", Optional.of("true"));
            configs.put("share.release.backoff.mode", Optional.of("fixed"));
            configs.put("share.release.backoff.ms", Optional.of("200"));
        }
        return configs;
    }
}
