package io.kq.cli.top;

import io.kq.cli.groups.LeaderOffsets;
import io.kq.cli.shell.Session;
import io.kq.client.KqAdmin;
import io.kq.client.admin.GroupDescription;
import io.kq.client.admin.GroupListing;
import io.kq.client.admin.ShareGroupDescription;
import io.kq.client.admin.TopicDescription;
import io.kq.protocol.RejectedException;
import io.kq.protocol.TopicPartition;
import io.kq.runtime.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** Asks the cluster for all that is shown. What single nodes do not tell in time is left out. */
final class Sampler {

    /** Each costs a question each time. */
    private static final int GROUPS_MAX = 100;

    /** A node that does not answer holds up a picture for no longer. */
    private static final Duration LATE = Duration.ofSeconds(2);

    private final Session session;
    private final KqAdmin admin;

    Sampler(Session session) {
        this.session = session;
        this.admin = session.admin();
    }

    /**
     * Looks once.
     *
     * @throws RejectedException no node answers
     */
    Sample take() {
        var cluster = admin.describeCluster();
        var traffic = admin.traffic();
        List<GroupListing> listed = told(admin.listGroups()).orElse(List.of());
        List<GroupDescription> groups = describe(listed);
        Map<TopicPartition, Long> ends = ends(groups);
        Map<String, OptionalLong> backlogs = backlogs(groups);
        Map<String, Sample.Group> lags = new HashMap<>();
        for (GroupDescription group : groups) {
            lags.put(
                    group.listing().group(),
                    new Sample.Group(
                            group.listing().state(),
                            group.members().size(),
                            backlogs.getOrDefault(group.listing().group(), lag(group, ends))));
        }
        Clock clock = session.terminal().clock();
        return new Sample(
                clock.nanoTime(),
                clock.epochMillis(),
                session.await(cluster),
                session.await(traffic),
                lags,
                Math.max(0, listed.size() - GROUPS_MAX));
    }

    private List<GroupDescription> describe(List<GroupListing> listed) {
        List<CompletableFuture<GroupDescription>> asked =
                listed.stream()
                        .limit(GROUPS_MAX)
                        .map(group -> admin.describeGroup(group.group()))
                        .toList();
        List<GroupDescription> groups = new ArrayList<>();
        asked.forEach(one -> told(one).ifPresent(groups::add));
        return groups;
    }

    private Map<TopicPartition, Long> ends(List<GroupDescription> groups) {
        Set<TopicPartition> read = new HashSet<>();
        groups.forEach(group -> read.addAll(group.offsets().keySet()));
        Set<String> names = new TreeSet<>();
        read.forEach(partition -> names.add(partition.topic()));
        Collection<TopicDescription> topics =
                names.isEmpty()
                        ? List.of()
                        : told(admin.describeTopics(names)).map(Map::values).orElse(List.of());
        List<CompletableFuture<Map<TopicPartition, Long>>> asked =
                LeaderOffsets.byLeader(topics, read).stream()
                        .map(some -> admin.listRecordEndOffsets(Set.copyOf(some)))
                        .toList();
        Map<TopicPartition, Long> ends = new HashMap<>();
        asked.forEach(some -> told(some).ifPresent(ends::putAll));
        return ends;
    }

    /** A share group's backlog takes the place of its lag. */
    private Map<String, OptionalLong> backlogs(List<GroupDescription> groups) {
        Map<String, CompletableFuture<ShareGroupDescription>> asked = new HashMap<>();
        for (GroupDescription group : groups) {
            if (group.listing().isShare()) {
                String name = group.listing().group();
                asked.put(name, admin.shareGroups().describe(name));
            }
        }
        Map<String, OptionalLong> backlogs = new HashMap<>();
        asked.forEach((name, answer) ->
                backlogs.put(
                        name,
                        told(answer).stream()
                                .flatMap(group -> group.partitions().stream())
                                .mapToLong(ShareGroupDescription.Partition::backlog)
                                .filter(backlog -> backlog >= 0)
                                .reduce(Long::sum)));
        return backlogs;
    }

    private static OptionalLong lag(GroupDescription group, Map<TopicPartition, Long> ends) {
        long lag = 0;
        boolean known = group.committed().isEmpty();
        for (Map.Entry<TopicPartition, Long> one : group.committed().entrySet()) {
            Long end = ends.get(one.getKey());
            if (end != null) {
                known = true;
                lag += Math.max(0, end - one.getValue());
            }
        }
        return known ? OptionalLong.of(lag) : OptionalLong.empty();
    }

    /** Without it, or when it is late, the rest is worth to be seen. */
    private <T> Optional<T> told(CompletableFuture<T> answer) {
        try {
            return session.await(
                    answer.thenApply(Optional::of)
                            .completeOnTimeout(
                                    Optional.empty(), LATE.toMillis(), TimeUnit.MILLISECONDS));
        } catch (RejectedException e) {
            session.trace("omitted: " + e.getMessage());
            return Optional.empty();
        }
    }
}
