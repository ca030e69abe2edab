package io.kq.broker.kafka.admin;

import io.kq.protocol.TopicPartition;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Selects the partitions that a request names by topic and index. */
final class PartitionFilter {

    private PartitionFilter() {}

    /** Accepts every partition if {@code topics} is null. */
    static <T> Predicate<TopicPartition> of(
            @Nullable Collection<T> topics,
            Function<T, String> name,
            Function<T, List<Integer>> indexes) {
        if (topics == null) {
            return partition -> true;
        }
        Map<String, Set<Integer>> named = new HashMap<>();
        for (T topic : topics) {
            named.computeIfAbsent(name.apply(topic), absent -> new HashSet<>())
                    .addAll(indexes.apply(topic));
        }
        return partition ->
                named.getOrDefault(partition.topic(), Set.of()).contains(partition.partition());
    }
}
