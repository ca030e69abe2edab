package io.kq.metadata;

import io.kq.metadata.completion.TransactionCounts;
import io.kq.metadata.coordinator.CoordinatorLoop;
import io.kq.metadata.coordinator.CoordinatorPorts;
import io.kq.metadata.coordinator.GroupDecisions;
import io.kq.metadata.coordinator.ShardLimits;
import io.kq.metadata.decision.MetadataOperation.WriteCoordinators;
import io.kq.metadata.group.TopicIndex;
import io.kq.metadata.image.CoordinationImage.Coordinator;
import io.kq.metadata.image.MetadataDelta;
import io.kq.metadata.image.MetadataImage;
import io.kq.metadata.image.TopicImage;
import io.kq.metadata.raft.GroupMembership;
import io.kq.metadata.raft.RatisGroup;
import io.kq.metadata.raft.RatisQuorum;
import io.kq.metadata.raft.RatisShard;
import io.kq.metadata.raft.ShardEvents;
import io.kq.metadata.record.AppliedEntry;
import io.kq.metadata.record.ChangedDefault;
import io.kq.metadata.record.VoterSet.Voter;
import io.kq.metadata.shard.ShardBatch;
import io.kq.metadata.shard.ShardImage;
import io.kq.metadata.shard.ShardRecord;
import io.kq.metadata.shard.ShardRecord.OffsetsCommitted;
import io.kq.runtime.EventLoop;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The coordination shards of a voter: opened once the metadata tells of their founders, kept by the
 * same voters as the metadata, each with a coordinator that is at work while this node leads it.
 * Two loops: the coordinators', and one that may block while a shard is opened.
 */
final class CoordinationShards implements Coordination, AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(CoordinationShards.class);

    /** While something is under way, that may fail. */
    private static final Duration RETRY = Duration.ofMillis(200);

    /** Else: what changes is looked at when it does. */
    private static final Duration WATCH = Duration.ofSeconds(1);

    private final MetadataConfig config;
    private final MetadataEnvironment environment;
    private final Supplier<MetadataImage> image;
    private final Function<WriteCoordinators, CompletableFuture<Boolean>> writer;
    private final EventLoop coordinators;
    private final EventLoop keeper;
    private final GroupDecisions decisions;
    private final Map<Integer, Shard> shards = new ConcurrentHashMap<>();
    private final LongAdder commits = new LongAdder();

    /** Events come before it is there. */
    private final CompletableFuture<RatisQuorum> raft = new CompletableFuture<>();

    private volatile TopicIndex topics = TopicIndex.EMPTY;

    /**
     * {@link #topics} are of an image that shows this process as registered (rule 18). The
     * publisher's loop writes it.
     */
    private volatile boolean current;

    private final AtomicBoolean lookPlanned = new AtomicBoolean();

    /** Keeper's loop. */
    private EventLoop.Cancellable nextLook = () -> {};

    private volatile boolean closed;

    /** Submitted and not answered yet. Keeper's loop. */
    private boolean writes;

    /** Whether changes of topics concern groups is seen by what was known before. */
    private final AutoCloseable subscription;

    /**
     * @param writer asks the active controller, if that is this node; fails otherwise
     */
    CoordinationShards(
            MetadataConfig config,
            MetadataEnvironment environment,
            Supplier<MetadataImage> image,
            Function<MetadataSource.MetadataSubscriber, AutoCloseable> subscribe,
            Function<WriteCoordinators, CompletableFuture<Boolean>> writer) {
        this.config = config;
        this.environment = environment;
        this.image = image;
        this.writer = writer;
        this.coordinators = EventLoop.start("kq-coordinator", environment.faults());
        this.keeper = EventLoop.start("kq-shards", environment.faults());
        this.decisions =
                new GroupDecisions(
                        () -> topics,
                        ShardLimits.ofOneAmong(
                                shards::size,
                                environment.storeHeap(),
                                environment.evictsGroups(),
                                () ->
                                        image.get()
                                                .cluster()
                                                .hasDefault(
                                                        ChangedDefault
                                                                .UNSUBSCRIBED_OFFSETS_EXPIRE)),
                        () -> image.get().cluster().metadataVersion());
        this.subscription = subscribe.apply(this::onUpdate);
    }

    /** One shard on this node. */
    private final class Shard implements ShardEvents {

        private final int number;
        private final CoordinatorLoop coordinator;
        private final CompletableFuture<RatisShard> opened = new CompletableFuture<>();
        private volatile ShardImage image = ShardImage.EMPTY;

        private final ShardVoters voters;

        Shard(int number) {
            this.number = number;
            this.voters = new ShardVoters(number, keeper);
            this.coordinator =
                    new CoordinatorLoop(
                            number,
                            new CoordinatorPorts(
                                    coordinators,
                                    environment.clock(),
                                    this::append,
                                    () -> image,
                                    this::readyTerm,
                                    this::isFollowed,
                                    decisions,
                                    config.controller().commitStall(),
                                    config.offsetsRetention()),
                            environment.transactions());
        }

        private CompletableFuture<AppliedEntry> append(ShardBatch batch) {
            return opened.thenCompose(shard -> shard.append(batch))
                    .thenApply(entry -> {
                        if (!entry.ignored()) {
                            countCommits(batch);
                            coordinator.onApplied(batch);
                        }
                        return entry;
                    });
        }

        private void countCommits(ShardBatch batch) {
            for (ShardRecord record : batch.records()) {
                if (record instanceof OffsetsCommitted committed) {
                    commits.add(committed.offsets().size());
                }
            }
        }

        private OptionalLong readyTerm() {
            RatisShard open = opened.getNow(null);
            return open == null || !current ? OptionalLong.empty() : open.group().readyTerm();
        }

        /** Called once {@link #topics} are those of {@code published}. */
        void onCoordinators(MetadataImage published) {
            published
                    .coordination()
                    .coordinator(number)
                    .filter(leader -> leader.nodeId() == config.nodeId())
                    .ifPresent(self -> coordinator.onTermPublished(self.term()));
        }

        private Optional<RatisGroup> group() {
            return Optional.ofNullable(opened.getNow(null)).map(RatisShard::group);
        }

        private boolean isFollowed() {
            return CoordinationShards.this.image.get().voters().voters().size() > 1;
        }

        @Override
        public void onApplied(ShardImage applied) {
            image = applied;
        }

        @Override
        public void onLeaderReady(long term) {
            LOG.info("Became group coordinator shard={} term={}", number, term);
            if (current) {
                coordinator.onLeaderReady(term);
            }
            look();
        }

        @Override
        public void onNotLeader() {
            coordinator.onNotLeader();
            look();
        }

        @Override
        public void onClosed() {
            coordinator.onNotLeader();
        }

        @Override
        public void onLeaderChanged() {
            look();
        }

        @Override
        public void onVotersChanged() {
            look();
        }
    }

    /** What Ratis asks for, of each shard that it finds on the disk or opens. */
    ShardEvents events(int shard) {
        return shards.computeIfAbsent(shard, Shard::new);
    }

    void start(RatisQuorum server) {
        raft.complete(server);
        keeper.submit(this::lookNow);
    }

    @Override
    public Optional<CoordinatorLoop> coordinator(int shard) {
        return Optional.ofNullable(shards.get(shard)).map(known -> known.coordinator);
    }

    @Override
    public GroupDecisions decisions() {
        return decisions;
    }

    @Override
    public List<KeptShard> shards() {
        return shards.values().stream()
                .map(shard -> new KeptShard(shard.image, shard.coordinator.isActive()))
                .toList();
    }

    @Override
    public Map<Integer, MetadataQuorum.Status> shardStatuses() {
        Map<Integer, MetadataQuorum.Status> statuses = new TreeMap<>();
        for (Shard shard : shards.values()) {
            Optional.ofNullable(shard.opened.getNow(null))
                    .map(opened -> opened.group().view())
                    .filter(RatisGroup.View::alive)
                    .ifPresent(view -> statuses.put(shard.number, QuorumVoter.status(view)));
        }
        return statuses;
    }

    @Override
    public long commitCount() {
        return commits.sum();
    }

    @Override
    public TransactionCounts transactionCounts() {
        return environment.transactions().counts();
    }

    /**
     * Whether other voters of a shard may still need this node, which is no voter of the metadata
     * any more, to agree on going on without it.
     */
    boolean isNeeded() {
        return openGroups()
                .anyMatch(group ->
                        group.view().alive() && group.membership().includes(config.nodeId()));
    }

    /** By shard number; none before the first voters are in the metadata. */
    List<GroupMembership> memberships() {
        MetadataImage now = image.get();
        int count =
                now.coordination().founders().isEmpty()
                        ? 0
                        : now.cluster().coordinationShardCount();
        return IntStream.range(0, count)
                .mapToObj(number ->
                        Optional.ofNullable(shards.get(number))
                                .flatMap(Shard::group)
                                .map(RatisGroup::membership)
                                .orElse(GroupMembership.UNKNOWN))
                .toList();
    }

    void giveLeadershipAway() {
        openGroups().forEach(RatisGroup::giveLeadershipAway);
    }

    private Stream<RatisGroup> openGroups() {
        return shards.values().stream().flatMap(shard -> shard.group().stream());
    }

    private void onUpdate(MetadataDelta delta) {
        topics = topics.with(delta.after().acls());
        onTopics(delta);
        if (!delta.after().coordination().equals(delta.before().coordination())) {
            shards.values().forEach(shard -> shard.onCoordinators(delta.after()));
        }
        boolean becomesCurrent = !current && showsThisProcess(delta.after());
        if (becomesCurrent) {
            current = true;
        }
        if (becomesCurrent
                || !delta.after().voters().equals(delta.before().voters())
                || !delta.after().coordination().equals(delta.before().coordination())) {
            look();
        }
    }

    private boolean showsThisProcess(MetadataImage shown) {
        return shown.broker(config.nodeId())
                .filter(self -> self.incarnationId().equals(environment.incarnationId()))
                .isPresent();
    }

    private void onTopics(MetadataDelta delta) {
        // Leaders and ISRs change far more often, and mean nothing to a group.
        Map<String, TopicIndex.Topic> changed = new HashMap<>();
        for (String name : delta.changedTopics()) {
            delta.after()
                    .topic(name)
                    .map(CoordinationShards::indexed)
                    .filter(topic -> !topic.equals(topics.byName().get(name)))
                    .ifPresent(topic -> changed.put(name, topic));
        }
        Set<UUID> removed = delta.removedTopics();
        if (changed.isEmpty() && removed.isEmpty()) {
            return;
        }
        List<String> removedNames =
                removed.stream()
                        .flatMap(id -> Stream.ofNullable(delta.before().topicNames().get(id)))
                        .toList();
        topics = topics.with(changed, removedNames);
        TopicIndex news = TopicIndex.of(changed);
        shards.values().forEach(shard -> shard.coordinator.topicsChanged(news, removed));
    }

    private static TopicIndex.Topic indexed(TopicImage topic) {
        return new TopicIndex.Topic(topic.id(), topic.partitions().size());
    }

    /** At once, not at the next watch. */
    private void look() {
        if (lookPlanned.compareAndSet(false, true)) {
            keeper.submit(() -> {
                lookPlanned.set(false);
                lookNow();
            });
        }
    }

    private void lookNow() {
        RatisQuorum server = raft.getNow(null);
        if (closed || server == null) {
            return;
        }
        if (server.metadata().view().alive()) {
            lookAt(server, image.get());
        }
        nextLook.cancel();
        nextLook = keeper.schedule(isUnderWay() ? RETRY : WATCH, this::lookNow);
    }

    private boolean isUnderWay() {
        return writes
                || shards.values().stream()
                        .anyMatch(shard -> shard.voters.isChanging() || !shard.opened.isDone());
    }

    private void lookAt(RatisQuorum server, MetadataImage now) {
        if (isAmong(now.voters().voters()) && !now.coordination().founders().isEmpty()) {
            openAll(server, now);
        }
        if (current) {
            shards.values().forEach(shard -> shard.coordinator.check());
            keepVoters(server.metadata(), now.voters().voters());
        }
        writeCoordinators(now);
    }

    private void openAll(RatisQuorum server, MetadataImage now) {
        for (int number = 0; number < now.cluster().coordinationShardCount(); number++) {
            Shard shard = shards.computeIfAbsent(number, Shard::new);
            if (!shard.opened.isDone()) {
                open(server, shard, founders(now));
            }
        }
    }

    /** With a list, one that comes later could lead a shard of its own beside the others'. */
    private List<Voter> founders(MetadataImage now) {
        List<Voter> founders = now.coordination().founders();
        return isAmong(founders) ? founders : List.of();
    }

    /** By the name that this node's vote has now. */
    private boolean isAmong(List<Voter> voters) {
        return voters.stream()
                .anyMatch(voter ->
                        voter.nodeId() == config.nodeId()
                                && voter.directoryId().equals(config.directoryId()));
    }

    private void open(RatisQuorum server, Shard shard, List<Voter> founders) {
        try {
            shard.opened.complete(server.openShard(shard.number, founders));
        } catch (IOException e) {
            LOG.warn(
                    "Cannot open a coordination shard, retrying shard={} cause={}",
                    shard.number,
                    e.toString());
        } catch (RejectedExecutionException closing) {
            LOG.debug("Node is stopping, not opening shard shard={}", shard.number);
        }
    }

    /** The metadata's voters are each shard's, a moment later. */
    private void keepVoters(RatisGroup metadata, List<Voter> wanted) {
        // With a stale image this node would undo a change that the shard has already made.
        boolean upToDate =
                metadata.view().leaderId() >= 0
                        && GroupMembership.sameVoters(metadata.voters().orElse(List.of()), wanted);
        if (upToDate) {
            for (Shard shard : shards.values()) {
                shard.group().ifPresent(group -> shard.voters.follow(group, wanted));
            }
        }
    }

    /** All nodes are told who leads which shard, by the metadata. */
    private void writeCoordinators(MetadataImage now) {
        if (writes) {
            return;
        }
        Map<Integer, Coordinator> news = new TreeMap<>();
        for (Shard shard : shards.values()) {
            RatisShard opened = shard.opened.getNow(null);
            if (opened != null) {
                RatisGroup.View view = opened.group().view();
                Coordinator seen = new Coordinator(view.leaderId(), view.term());
                if (view.leaderId() >= 0 && now.coordination().isNews(shard.number, seen)) {
                    news.put(shard.number, seen);
                }
            }
        }
        if (!news.isEmpty()) {
            writes = true;
            var _ =
                    writer.apply(new WriteCoordinators(news))
                            .whenComplete((done, failure) -> keeper.submit(() -> writes = false));
        }
    }

    /** Ends the coordinators' work. The shards are the server's, which closes them. */
    @Override
    public void close() {
        closed = true;
        try {
            subscription.close();
        } catch (Exception e) {
            LOG.warn("Could not close a subscription cause={}", e.toString());
        }
        shards.values().forEach(shard -> shard.coordinator.close());
        keeper.close();
        coordinators.close();
    }
}
