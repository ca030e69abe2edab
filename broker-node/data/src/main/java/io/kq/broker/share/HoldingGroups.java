package io.kq.broker.share;

import static java.util.Objects.requireNonNull;
import static java.util.concurrent.CompletableFuture.completedFuture;

import io.kq.broker.partition.core.share.ShareSnapshot;
import io.kq.broker.share.codec.SnapshotCodec;
import io.kq.broker.share.state.ShareKey;
import io.kq.broker.share.state.ShareStates;
import io.kq.broker.share.state.StateCommand;
import io.kq.metadata.group.ShareStart;
import io.kq.metadata.image.GroupConfigsImage;
import io.kq.metadata.image.MetadataImage;
import io.kq.metadata.image.TopicImage;
import io.kq.metadata.record.Capability;
import io.kq.protocol.TopicIdPartition;
import io.kq.protocol.config.JobHolders;
import io.kq.runtime.Bugs;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Finds the share groups that hold records against retention, and asks their coordinators which
 * partitions they read. A group holds records if it sets a delivery delay, or if a topic's {@code
 * share.retention.holders} config lists it because it once did.
 *
 * <p>The held records are called jobs. A scheduled job that no group will deliver is unclaimed. Any
 * thread may call this class, and it never blocks.
 */
final class HoldingGroups {

    /** How much is known of a group's partitions. */
    enum Knowledge {
        /** Its coordinator has responded. */
        CURRENT,
        /**
         * Its coordinator has not responded, but a topic's holders config lists the group, or there
         * is an earlier response.
         */
        RECORDED,
        /**
         * Its coordinator has not responded and nothing is recorded, so the group may read any
         * topic.
         */
        NONE
    }

    /**
     * One share group.
     *
     * @param delays whether it currently sets a delivery delay
     * @param starts its start offsets, from its coordinator's last response
     */
    record Group(
            String id,
            boolean delays,
            Knowledge knowledge,
            Map<TopicIdPartition, ShareStart> starts,
            Set<UUID> topics) {

        Group(
                String id,
                boolean delays,
                Knowledge knowledge,
                Map<TopicIdPartition, ShareStart> starts) {
            this(
                    id,
                    delays,
                    knowledge,
                    starts,
                    starts.keySet().stream()
                            .map(TopicIdPartition::topicId)
                            .collect(Collectors.toSet()));
        }

        boolean isCurrent() {
            return knowledge == Knowledge.CURRENT;
        }

        /** Whether a reset, restore or mirror has set its start offset in every partition. */
        boolean isPositionedIn(TopicImage topic) {
            return IntStream.range(0, topic.partitions().size())
                    .mapToObj(partition -> starts.get(new TopicIdPartition(topic.id(), partition)))
                    .allMatch(start -> start != null && start.offset() != ShareStart.BY_CONFIG);
        }

        /**
         * Whether the group holds, or may hold, a topic's jobs.
         *
         * @param named the groups in that topic's holders config
         */
        boolean holds(UUID topicId, List<String> named) {
            if (named.contains(id)) {
                return !isCurrent() || topics.contains(topicId);
            }
            return delays && (knowledge == Knowledge.NONE || topics.contains(topicId));
        }
    }

    /**
     * The result of asking the coordinators. Their responses are newer than {@code image}, and
     * cover every group that a topic in it lists as a holder.
     */
    record Lookup(MetadataImage image, List<Group> groups) {

        List<Group> holdersOf(UUID topicId) {
            List<String> named = image.topic(topicId).map(HoldingGroups::namedBy).orElse(List.of());
            return groups.stream().filter(group -> group.holds(topicId, named)).toList();
        }
    }

    /**
     * The groups that hold, or may hold, one partition's jobs.
     *
     * @param claimedFrom the offset from which a group whose coordinator has responded delivers the
     *     scheduled jobs; {@code Long.MAX_VALUE} if there is none
     */
    record Readers(Lookup lookup, List<Group> groups, long claimedFrom) {

        /** See {@link HoldPolicy#awaitsGroups}. */
        boolean awaitsGroups(TopicImage topic, HoldPolicy policy, long nowMillis) {
            return policy.awaitsGroups(topic, lookup.image(), groups, nowMillis);
        }

        /**
         * Returns the offset at which a search for unclaimed jobs ends. It is 0 if a coordinator
         * has not responded, because that group then holds every record anyway.
         */
        long unclaimedEnd(long end) {
            return groups.stream().allMatch(Group::isCurrent) ? Math.min(end, claimedFrom) : 0;
        }
    }

    private record Configured(GroupConfigsImage configs, List<String> ids) {}

    private final Supplier<MetadataImage> metadata;
    private final Function<String, GroupRules> rules;
    private final ShareStates states;
    private final QueueHolds.Directory directory;
    private final Map<String, Map<TopicIdPartition, ShareStart>> responses =
            new ConcurrentHashMap<>();
    private volatile Configured configured = new Configured(GroupConfigsImage.EMPTY, List.of());

    private final SharedLookups<Lookup> lookups = new SharedLookups<>(this::lookUp);

    HoldingGroups(
            Supplier<MetadataImage> metadata,
            SharePartitions.Host host,
            QueueHolds.Directory directory) {
        this.metadata = metadata;
        this.rules = host.groups();
        this.states = host.environment().states();
        this.directory = directory;
    }

    private static List<String> namedBy(TopicImage topic) {
        return JobHolders.parse(HoldPolicy.storedText(topic))
                .map(JobHolders::groups)
                .orElse(List.of());
    }

    GroupRules rules(String groupId) {
        return rules.apply(groupId);
    }

    /** The groups that set a delivery delay now. */
    @SuppressWarnings("ReferenceEquality") // an image is replaced, never changed
    List<String> delaying() {
        GroupConfigsImage configs = metadata.get().groupConfigs();
        Configured known = configured;
        if (known.configs() != configs) {
            known =
                    new Configured(
                            configs,
                            configs.byGroup().keySet().stream()
                                    .filter(id -> rules.apply(id).delays())
                                    .toList());
            configured = known;
        }
        return known.ids();
    }

    /**
     * Finds the groups that hold a partition's jobs. Ask the leader for their start offsets only
     * after this completes. A group that starts in between then shows in those offsets, and its
     * jobs also count as unclaimed, so none is missed.
     */
    CompletableFuture<Readers> readersOf(TopicIdPartition id, HoldPolicy policy) {
        return find().thenCompose(lookup -> {
            List<Group> readers =
                    lookup.holdersOf(id.topicId()).stream()
                            .filter(group -> !group.isCurrent() || group.starts().containsKey(id))
                            .toList();
            return all(readers.stream()
                            .filter(Group::isCurrent)
                            .map(group -> claimedFrom(group, id, policy)))
                    .thenApply(offsets ->
                            new Readers(
                                    lookup,
                                    readers,
                                    offsets.stream().reduce(Long.MAX_VALUE, Math::min)));
        });
    }

    /**
     * Returns the offset from which the group is responsible for the partition's jobs. If a reset,
     * restore or mirror has set its start offset, the group claims all jobs, which releases those
     * before that offset. The exception is jobs that the topic records as skipped by a group.
     */
    private CompletableFuture<Long> claimedFrom(
            Group group, TopicIdPartition id, HoldPolicy policy) {
        ShareStart start = requireNonNull(group.starts().get(id));
        boolean given = start.offset() != ShareStart.BY_CONFIG;
        long skippedEnd = policy.skippedEnd(id.partition());
        if (!policy.strict() || (given && skippedEnd == 0)) {
            return completedFuture(0L);
        }
        boolean earliest =
                rules(group.id()).config().offsetReset().kind() == OffsetReset.Kind.EARLIEST;
        long ifGiven = given ? Math.min(skippedEnd, start.offset()) : 0;
        return completedFuture(StateCommand.read(new ShareKey(group.id(), id)))
                .thenCompose(states::apply)
                .thenApply(stored -> {
                    if (!stored.isStarted() || stored.owner().stateEpoch() < start.stateEpoch()) {
                        return given || earliest ? ifGiven : Long.MAX_VALUE;
                    }
                    ShareSnapshot snapshot = SnapshotCodec.snapshot(stored.snapshot());
                    // After a restore of only the metadata, the group has an explicit start
                    // offset, but its snapshot still records what it skipped.
                    return given
                            ? Math.max(ifGiven, snapshot.skipped().jobsEnd())
                            : snapshot.skippedJobsEnd(skippedEnd);
                })
                .exceptionally(unavailable -> Long.MAX_VALUE);
    }

    static <T> CompletableFuture<List<T>> all(Stream<CompletableFuture<T>> futures) {
        List<CompletableFuture<T>> started = futures.toList();
        return CompletableFuture.allOf(started.toArray(CompletableFuture[]::new))
                .thenApply(done -> started.stream().map(CompletableFuture::join).toList());
    }

    /** Looks the groups up. The result includes every change that was made before this call. */
    CompletableFuture<Lookup> find() {
        return lookups.next();
    }

    private CompletableFuture<Lookup> lookUp() {
        // Read the delays before the topics. A group is added to its topics' holders before its
        // delay is removed, so this order misses no group.
        Set<String> delaying = Set.copyOf(delaying());
        MetadataImage image = metadata.get();
        Set<String> named = new HashSet<>();
        image.topics().values().forEach(topic -> named.addAll(namedBy(topic)));

        Set<String> ids = new TreeSet<>(delaying);
        ids.addAll(named);
        responses.keySet().retainAll(ids);
        boolean recording = image.cluster().supports(Capability.RECORDED_JOB_HOLDS);
        Predicate<String> recorded =
                id -> recording && (named.contains(id) || responses.containsKey(id));
        return all(ids.stream()
                        .map(id ->
                                ask(
                                        id,
                                        delaying.contains(id),
                                        recorded.test(id) ? Knowledge.RECORDED : Knowledge.NONE)))
                .thenApply(found -> new Lookup(image, found));
    }

    private CompletableFuture<Group> ask(String id, boolean delays, Knowledge onFailure) {
        return completedFuture(id)
                .thenCompose(directory::startsOf)
                .handle((starts, failure) -> {
                    if (failure != null) {
                        Bugs.reportIfBug("Failed to find the topics of a share group", failure);
                        return new Group(
                                id, delays, onFailure, responses.getOrDefault(id, Map.of()));
                    }
                    responses.put(id, starts);
                    return new Group(id, delays, Knowledge.CURRENT, starts);
                });
    }
}
