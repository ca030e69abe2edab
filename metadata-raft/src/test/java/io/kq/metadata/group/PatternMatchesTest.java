package io.kq.metadata.group;

import static org.assertj.core.api.Assertions.assertThat;

import io.kq.metadata.group.MemberInfo.Subscription;
import io.kq.metadata.group.TopicIndex.Topic;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class PatternMatchesTest {

    private final PatternMatches matches = new PatternMatches();

    private Map<UUID, Integer> subscribed(TopicIndex topics, String pattern) {
        return matches.lookup(topics).subscribed(new Subscription(Set.of(), pattern));
    }

    /** Enough deletions for the list of names to be rebuilt several times. */
    @Test
    void resultsFollowCreatedGrownAndDeletedTopics() {
        Random random = new Random(108);
        Map<String, Topic> model = new TreeMap<>();
        TopicIndex topics = TopicIndex.EMPTY;
        for (int step = 0; step < 100; step++) {
            List<String> removed =
                    model.keySet().stream().filter(n -> random.nextBoolean()).toList();
            Map<String, Topic> changed = new HashMap<>();
            for (int i = 0; i < 50; i++) {
                changed.put("t" + random.nextInt(300), new Topic(new UUID(step, i), 1 + step));
            }
            removed.forEach(model::remove);
            model.putAll(changed);
            topics = topics.with(changed, removed);

            String pattern = List.of("t.*", "t1.*", "t.?7", "none").get(random.nextInt(4));
            Map<UUID, Integer> expected = new HashMap<>();
            model.forEach((name, topic) -> {
                if (name.matches(pattern)) {
                    expected.put(topic.id(), topic.partitionCount());
                }
            });
            assertThat(subscribed(topics, pattern)).as("step %d", step).isEqualTo(expected);
            assertThat(topics.names().size()).isLessThan(1_200);
        }
    }

    @Test
    void aLongPatternIsCompiledOnceForAScan() {
        String joined =
                IntStream.range(0, 1000)
                        .mapToObj(i -> "(^shop_" + i + "_table.*)")
                        .collect(Collectors.joining("|"));
        TopicNames names = TopicNames.of(List.of("a", "b", "shop_999_table"));
        PatternScan scan = new PatternScan(joined);

        long first = scan.advance(names, 1);
        assertThat(scan.advance(names, 1)).isLessThan(first / 10);
        scan.advance(names, 1);

        assertThat(scan.matches().stream().mapToObj(names.inOrder()::get))
                .containsExactly("shop_999_table");
    }

    @Test
    void resultsOfUnusedPatternsAreEvicted() {
        TopicIndex topics = TopicIndex.of(Map.of("a", new Topic(new UUID(0, 1), 1)));
        for (int i = 0; i < 3_000; i++) {
            assertThat(subscribed(topics, "[" + "a".repeat(900) + i + "]")).hasSize(1);
        }
        assertThat(matches.heapBytes()).isBetween(1L << 20, 4L << 20);
    }
}
