package io.kq.system.operator;

import java.util.List;

/** The kinds of topics. A topic's name tells its kind. */
enum Kind {
    /** Written by idempotent and transactional producers, and read by a consumer group. */
    ORDERS,
    /** A queue whose jobs are scheduled beyond its retention. */
    JOBS,
    DEAD_LETTERS,
    /** A cluster's own topic, which is written all the time and which no action names. */
    LOCAL;

    static final int PARTITIONS = 2;
    static final String DEAD_LETTER_TOPIC = "dlq.jobs";

    /** Matches all kinds but {@link #LOCAL}. */
    static final String MIRRORED = "(orders|jobs|dlq).*";

    static Kind of(String topic) {
        if (topic.startsWith("orders")) {
            return ORDERS;
        }
        if (topic.startsWith("jobs")) {
            return JOBS;
        }
        return topic.equals(DEAD_LETTER_TOPIC) ? DEAD_LETTERS : LOCAL;
    }

    /** The names that applications use. They are few, so that topics meet their predecessors. */
    List<String> names() {
        return switch (this) {
            case ORDERS -> List.of("orders", "orders-b", "orders-c");
            case JOBS -> List.of("jobs", "jobs-b");
            case DEAD_LETTERS, LOCAL -> List.of();
        };
    }
}
