package io.kq.cli.doctor.survey;

import io.kq.cli.doctor.facts.GroupFacts;
import io.kq.cli.doctor.facts.Learned;
import io.kq.cli.groups.LeaderOffsets;
import io.kq.client.KqAdmin;
import io.kq.client.KqConsumer.Position;
import io.kq.client.admin.GroupDescription;
import io.kq.client.admin.GroupListing;
import io.kq.client.admin.TopicDescription;
import io.kq.protocol.TopicPartition;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/** Asks how far consumer groups have come, and where the partitions end that they read. */
final class GroupSurvey {

    private static final int GROUPS_MAX = 500;

    private final KqAdmin admin;
    private final Deadline deadline;
    private final long youngMillis;

    /**
     * @param nowMillis this machine's clock
     */
    GroupSurvey(KqAdmin admin, Deadline deadline, long nowMillis) {
        this.admin = admin;
        this.deadline = deadline;
        this.youngMillis = nowMillis - GroupFacts.LATE.toMillis();
    }

    Learned<GroupFacts> of(
            Learned<List<GroupListing>> listed, Learned<List<TopicDescription>> topics) {
        if (!listed.isKnown() || !topics.isKnown()) {
            return Learned.unknown(listed.isKnown() ? topics.problem() : listed.problem());
        }
        List<GroupListing> all = listed.value().orElseThrow();
        List<CompletableFuture<GroupDescription>> asked =
                all.stream()
                        .limit(GROUPS_MAX)
                        .map(group -> admin.describeGroup(group.group()))
                        .toList();
        List<GroupDescription> groups = new ArrayList<>();
        String problem = "";
        for (CompletableFuture<GroupDescription> one : asked) {
            Learned<GroupDescription> group = deadline.await(one);
            group.value().ifPresent(groups::add);
            problem = group.isKnown() ? problem : group.problem();
        }
        if (groups.isEmpty() && !all.isEmpty()) {
            return Learned.unknown(problem);
        }
        return Learned.of(
                new GroupFacts(
                        groups,
                        all.size() - groups.size(),
                        logs(groups, topics.value().orElseThrow())));
    }

    private Map<TopicPartition, GroupFacts.Log> logs(
            List<GroupDescription> groups, List<TopicDescription> topics) {
        Set<TopicPartition> read = new HashSet<>();
        groups.forEach(group -> read.addAll(group.offsets().keySet()));
        List<CompletableFuture<Map<TopicPartition, GroupFacts.Log>>> asked =
                LeaderOffsets.byLeader(including(read, topics), read).stream()
                        .map(this::ask)
                        .toList();
        Map<TopicPartition, GroupFacts.Log> logs = new HashMap<>();
        asked.forEach(some -> deadline.await(some).value().ifPresent(logs::putAll));
        return logs;
    }

    /** In a large cluster, groups also read topics beyond those that were listed. */
    private List<TopicDescription> including(
            Set<TopicPartition> read, List<TopicDescription> listed) {
        Set<String> missing = new HashSet<>();
        read.forEach(partition -> missing.add(partition.topic()));
        listed.forEach(topic -> missing.remove(topic.name()));
        List<TopicDescription> all = new ArrayList<>(listed);
        if (!missing.isEmpty()) {
            deadline.await(admin.describeTopics(missing))
                    .value()
                    .ifPresent(found -> all.addAll(found.values()));
        }
        return all;
    }

    private CompletableFuture<Map<TopicPartition, GroupFacts.Log>> ask(List<TopicPartition> ids) {
        var starts = LeaderOffsets.ask(admin, ids, Position.EARLIEST);
        var ends = admin.listRecordEndOffsets(Set.copyOf(ids));
        var young = LeaderOffsets.ask(admin, ids, Position.timestamp(youngMillis));
        return CompletableFuture.allOf(starts, ends, young)
                .thenApply(done -> {
                    Map<TopicPartition, GroupFacts.Log> logs = new HashMap<>();
                    for (TopicPartition id : ids) {
                        logs.put(
                                id,
                                new GroupFacts.Log(
                                        starts.join().getOrDefault(id, 0L),
                                        ends.join().getOrDefault(id, 0L),
                                        young.join().getOrDefault(id, -1L)));
                    }
                    return logs;
                });
    }
}
