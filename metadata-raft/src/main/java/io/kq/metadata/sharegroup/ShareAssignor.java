package io.kq.metadata.sharegroup;

import io.kq.metadata.group.ShareGroup;
import io.kq.metadata.group.ShareGroupMember;
import io.kq.metadata.group.TopicIndex.Topic;
import io.kq.protocol.TopicIdPartition;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.stream.Collectors;

/**
 * Assigns the partitions of a share group, topic by topic. Pure.
 *
 * <p>Every subscriber of a topic gets at least one of its partitions, and all its partitions get
 * the same number of members: all subscribers, so that no record waits for a busy member beside an
 * idle one, or in a large group as many as {@link #PLACES} allows, and at least two. The
 * subscribers' counts differ by at most one. A member keeps what it has where those rules permit,
 * because a change costs it its fetch.
 */
public final class ShareAssignor {
    /** As Kafka calls its only one. */
    public static final String NAME = "simple";

    /** Pairs of a member and a partition. Each costs metadata, and work in every fetch. */
    private static final int PLACES = 2048;

    /** A subscriber while one topic is assigned. */
    private static final class Subscriber {
        private final String id;

        /** Of all topics so far. */
        private final Set<TopicIdPartition> assigned;

        private final List<Integer> previous;
        private final Set<Integer> partitions = new LinkedHashSet<>();
        private int quota;

        Subscriber(String id, Set<TopicIdPartition> assigned, List<Integer> previous) {
            this.id = id;
            this.assigned = assigned;
            this.previous = previous;
        }
    }

    private ShareAssignor() {}

    /** The group with a new assignment. Members whose partitions change are in its epoch. */
    static ShareGroup assign(ShareGroup group) {
        Map<String, Set<TopicIdPartition>> assigned = new TreeMap<>();
        Map<String, List<Subscriber>> byTopic = new TreeMap<>();
        for (ShareGroupMember member : group.members().values()) {
            Set<TopicIdPartition> all = new TreeSet<>();
            assigned.put(member.id(), all);
            Map<UUID, List<Integer>> previous =
                    member.assigned().stream()
                            .collect(
                                    Collectors.groupingBy(
                                            TopicIdPartition::topicId,
                                            Collectors.mapping(
                                                    TopicIdPartition::partition,
                                                    Collectors.toList())));
            for (String name : member.profile().topicNames()) {
                List<Integer> own = previous.getOrDefault(topic(group, name).id(), List.of());
                byTopic.computeIfAbsent(name, first -> new ArrayList<>())
                        .add(new Subscriber(member.id(), all, own));
            }
        }
        int partitionCount =
                byTopic.keySet().stream()
                        .mapToInt(name -> topic(group, name).partitionCount())
                        .sum();
        int wanted = Math.max(2, PLACES / Math.max(1, partitionCount));
        byTopic.forEach((name, subscribers) -> assign(topic(group, name), subscribers, wanted));
        ShareGroup after = group;
        for (ShareGroupMember member : group.members().values()) {
            Set<TopicIdPartition> partitions = assigned.getOrDefault(member.id(), Set.of());
            if (!partitions.equals(member.assigned())) {
                after = after.with(member.assigned(group.epoch(), partitions));
            }
        }
        return after;
    }

    private static Topic topic(ShareGroup group, String name) {
        return group.topics().getOrDefault(name, ShareGroup.AWAITED);
    }

    private static void assign(Topic topic, List<Subscriber> subscribers, int wanted) {
        int count = topic.partitionCount();
        if (count == 0) {
            return;
        }
        int fewest = (subscribers.size() + count - 1) / count;
        int sharing = Math.max(fewest, Math.min(wanted, subscribers.size()));
        setQuotas(subscribers, count * sharing);
        int[] vacancies = new int[count];
        Arrays.fill(vacancies, sharing);
        keep(subscribers, vacancies);
        fill(subscribers, vacancies);
        balance(subscribers);
        for (Subscriber subscriber : subscribers) {
            subscriber.partitions.forEach(partition ->
                    subscriber.assigned.add(new TopicIdPartition(topic.id(), partition)));
        }
    }

    /** The remainder goes to those with the fewest partitions, which balances across topics. */
    private static void setQuotas(List<Subscriber> subscribers, int places) {
        subscribers.sort(
                Comparator.<Subscriber>comparingInt(one -> one.assigned.size())
                        .thenComparingInt(one -> -one.previous.size()));
        for (int i = 0; i < subscribers.size(); i++) {
            subscribers.get(i).quota =
                    places / subscribers.size() + (i < places % subscribers.size() ? 1 : 0);
        }
    }

    private static void keep(List<Subscriber> subscribers, int[] vacancies) {
        for (Subscriber subscriber : subscribers) {
            for (int partition : subscriber.previous) {
                if (partition < vacancies.length && vacancies[partition] > 0) {
                    subscriber.partitions.add(partition);
                    vacancies[partition]--;
                }
            }
        }
    }

    /** Moves partitions to those below their quota, starting with the most recently assigned. */
    private static void balance(List<Subscriber> subscribers) {
        for (Subscriber giver : subscribers) {
            List<Integer> own = new ArrayList<>(giver.partitions);
            for (int i = own.size() - 1; i >= 0 && giver.partitions.size() > giver.quota; i--) {
                Integer partition = own.get(i);
                for (Subscriber taker : subscribers) {
                    if (taker.partitions.size() < taker.quota && taker.partitions.add(partition)) {
                        giver.partitions.remove(partition);
                        break;
                    }
                }
            }
        }
    }

    /** A quota is a preference: its owner may already have the only partition that is left. */
    private static void fill(List<Subscriber> subscribers, int[] vacancies) {
        NavigableSet<Subscriber> byNeed =
                new TreeSet<>(
                        Comparator.<Subscriber>comparingInt(one -> one.partitions.size())
                                .thenComparingInt(one -> -one.quota)
                                .thenComparing(one -> one.id));
        byNeed.addAll(subscribers);
        for (int i = 0; i < vacancies.length; i++) {
            int partition = i;
            for (int left = vacancies[i]; left > 0; left--) {
                Subscriber next =
                        byNeed.stream()
                                .filter(one -> !one.partitions.contains(partition))
                                .findFirst()
                                .orElseThrow();
                byNeed.remove(next);
                next.partitions.add(partition);
                byNeed.add(next);
            }
        }
    }
}
