package io.kq.broker.request;

import io.kq.protocol.OffsetsTopic;
import io.kq.protocol.ShareStateTopic;
import java.util.Set;

/**
 * Kafka's internal topics, which no client's request creates as a side effect: an empty topic with
 * such a name would mislead tools that read it.
 */
public final class ReservedTopics {
    private static final Set<String> NAMES =
            Set.of(
                    OffsetsTopic.NAME,
                    "__transaction_state",
                    ShareStateTopic.NAME,
                    "__cluster_metadata");

    private ReservedTopics() {}

    public static boolean contains(String name) {
        return NAMES.contains(name);
    }
}
