package io.kq.client;

import io.kq.client.fetch.ReadPosition;
import io.kq.client.group.AssignmentListener;
import io.kq.client.group.GroupConfig;
import io.kq.client.group.GroupMetadata;
import io.kq.client.group.GroupOffset;
import io.kq.client.group.GroupSession;
import io.kq.client.group.GroupStarts;
import io.kq.client.group.MemberAssignment;
import io.kq.client.group.Subscription;
import io.kq.client.metadata.OffsetQuery;
import io.kq.client.rpc.group.GroupStreams;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.TopicPartition;
import io.kq.runtime.Clock;
import io.kq.runtime.RandomSource;
import io.kq.runtime.Threads;
import io.kq.runtime.Waits;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A group's member: a consumer whose partitions the {@link GroupSession} tells. */
final class GroupConsumerClient implements KqGroupConsumer {

    private static final Logger LOG = LoggerFactory.getLogger(GroupConsumerClient.class);

    private static final Duration BEGIN_AGAIN = Duration.ofMillis(500);
    private static final Duration LEAVE_MAX = Duration.ofSeconds(5);
    private static final long NOT_KNOWN = -1;

    private final Clock clock = Clock.system();
    private final ConsumerConfig config;
    private final GroupConfig group;
    private final ConsumerClient reader;
    private final GroupSession session;
    private final GroupStarts starts;
    private final MemberOffsets offsets;
    private final AtomicBoolean closed = new AtomicBoolean();

    /** Told by the application. */
    private final AtomicBoolean wokenUp = new AtomicBoolean();

    /** The one that polled last. No other knows whether those records are processed. */
    private volatile @Nullable Thread polling;

    private AssignmentListener listener = AssignmentListener.NONE;

    /** What is read is of this one. */
    private MemberAssignment followed;

    private final Set<TopicPartition> reading = new TreeSet<>();

    private long autoCommittedNanos;
    private long begunNanos;

    GroupConsumerClient(ClientConfig client, ConsumerConfig config, GroupConfig group) {
        this.config = config;
        this.group = group;
        this.reader = ConsumerClient.ofGroupMember(client, config);
        ClusterAccess cluster = reader.cluster();
        this.session =
                new GroupSession(
                        cluster.loop(),
                        clock,
                        group,
                        client.requestTimeout(),
                        cluster.view(),
                        new GroupStreams(
                                cluster.loop(), cluster.channels(), group, RandomSource.secure()),
                        reader::wakeup);
        this.offsets = new MemberOffsets(group.groupId(), reader, session);
        this.starts = new GroupStarts(reader.lookup(), clock, reader::wakeup);
        this.followed = session.assignment();
        this.autoCommittedNanos = clock.nanoTime();
    }

    @Override
    public void subscribe(Subscription subscription, AssignmentListener toBeTold) {
        listener = toBeTold;
        session.pulse().polled();
        reader.cluster().view().start();
        session.subscribe(subscription);
        // Known by the time that there is a share: a partition that moves waits for nothing else.
        subscription.topics().forEach(reader::follow);
    }

    @Override
    public Set<TopicPartition> assignment() {
        return Set.copyOf(reading);
    }

    @Override
    public Set<TopicPartition> starting() {
        Set<TopicPartition> waiting = new HashSet<>(followed.partitions().keySet());
        waiting.removeAll(reading);
        return waiting;
    }

    // ---- records

    @Override
    public List<ConsumerRecord> poll(Duration timeout) {
        return poll(timeout, reader::poll);
    }

    @Override
    public List<RecordView> pollViews(Duration timeout) {
        return poll(timeout, reader::pollViews);
    }

    private <R> List<R> poll(Duration timeout, Function<Duration, List<R>> source) {
        long deadline = clock.nanoTime() + Waits.bounded("timeout", timeout).toNanos();
        reader.cluster().requireOtherThread();
        polling = Thread.currentThread();
        while (true) {
            requireOpen();
            session.pulse().polled();
            follow();
            requireOpen(); // the listener may have closed it
            commitWhenDue();
            long left = Math.max(0, deadline - clock.nanoTime());
            // Given also if it is closed meanwhile: a commit would be past them.
            List<R> records = own(read(source, Math.min(left, longestWait())));
            session.pulse().polled();
            boolean told = wokenUp.getAndSet(false) || Thread.currentThread().isInterrupted();
            if (!records.isEmpty() || told || clock.nanoTime() - deadline >= 0) {
                return records;
            }
        }
    }

    private void requireOpen() {
        if (closed.get()) {
            throw ConsumerClient.isClosed();
        }
    }

    /** What was fetched before this process stood still may have been given to others meanwhile. */
    private <R> List<R> own(List<R> records) {
        if (records.isEmpty() || !session.pulse().isDoubtful()) {
            return records;
        }
        reader.cluster().await(reader.cluster().loop().awaited(session.pulse().certainty()));
        return session.assignment().incarnation() == followed.incarnation() ? records : List.of();
    }

    /** A topic that is gone is no failure: the group will share what there is. */
    private <R> List<R> read(Function<Duration, List<R>> source, long nanos) {
        try {
            return source.apply(Duration.ofNanos(nanos));
        } catch (RejectedException e) {
            Set<TopicPartition> gone = new HashSet<>();
            for (TopicPartition partition : reading) {
                if (partition.toString().equals(e.metadata().get("partition"))) {
                    gone.add(partition);
                }
            }
            if (!e.code().isUnknownPartition() || gone.isEmpty()) {
                throw e;
            }
            forget(gone);
            return List.of();
        }
    }

    /** So that commits are made, and begun again what could not be, in time. */
    private long longestWait() {
        return Math.min(
                BEGIN_AGAIN.toNanos(),
                group.autoCommit().map(Duration::toNanos).orElse(Long.MAX_VALUE));
    }

    // ---- partitions

    /** Reads what the newest assignment says. */
    private void follow() {
        RejectedException refusal = session.fatal();
        if (refusal == null) {
            refusal = session.takeRefusal();
        }
        MemberAssignment newest = session.assignment();
        boolean news = newest.sequence() != followed.sequence();
        if (news) {
            if (newest.incarnation() != followed.incarnation()) {
                lose();
            }
            letGo(newest);
            followed = newest;
            starts.retain(newest.partitions().keySet());
            // All at once: each topic that is added alone restarts the metadata stream.
            newest.partitions().keySet().stream()
                    .map(TopicPartition::topic)
                    .distinct()
                    .forEach(reader::follow);
        }
        if (starts.takeNews() || news || isTimeToTryAgain()) {
            begin(newest);
        }
        if (refusal != null) {
            throw refusal;
        }
    }

    private void lose() {
        Set<TopicPartition> lost = new TreeSet<>(reading);
        forget(lost);
        starts.retain(Set.of()); // others may have gone on from there
        if (!lost.isEmpty()) {
            LOG.info("Lost partitions group={} partitions={}", group.groupId(), lost);
            listener.onLost(lost);
        }
    }

    private void letGo(MemberAssignment newest) {
        Set<TopicPartition> gone = new TreeSet<>(reading);
        gone.removeAll(newest.partitions().keySet());
        if (!gone.isEmpty()) {
            listener.onRevoked(Set.copyOf(gone));
            if (group.autoCommit().isPresent()) {
                commitQuietly(gone);
            }
            forget(gone);
        }
        if (newest.awaitsRelease()) {
            session.release(newest);
        }
    }

    private void forget(Set<TopicPartition> partitions) {
        reader.remove(partitions);
        reading.removeAll(partitions);
        offsets.onStopped(partitions);
    }

    /**
     * Some of its share could not be begun: this client knew its topic not yet, or not any more, or
     * nobody leads it now.
     */
    private boolean isTimeToTryAgain() {
        return reading.size() < followed.partitions().size()
                && clock.nanoTime() - begunNanos >= BEGIN_AGAIN.toNanos();
    }

    /** All whose beginning is known; the others are asked for meanwhile. */
    private void begin(MemberAssignment newest) {
        begunNanos = clock.nanoTime();
        Map<String, Map<TopicPartition, ReadPosition>> byTopic = new TreeMap<>();
        Set<TopicPartition> unknown = new HashSet<>();
        for (Map.Entry<TopicPartition, Optional<GroupOffset>> each :
                newest.partitions().entrySet()) {
            TopicPartition partition = each.getKey();
            if (reading.contains(partition) || newest.pending().contains(partition)) {
                continue;
            }
            starts.offset(partition)
                    .or(each::getValue)
                    .ifPresentOrElse(
                            at ->
                                    byTopic.computeIfAbsent(
                                                    partition.topic(), topic -> new HashMap<>())
                                            .put(partition, at.toRead()),
                            () -> unknown.add(partition));
        }
        Set<TopicPartition> begun = new TreeSet<>();
        byTopic.values().forEach(positions -> begun.addAll(begun(positions)));
        if (!begun.isEmpty()) {
            starts.begun(begun);
            if (group.autoCommit().isPresent()) {
                // Where it began, if that is news: who takes over would begin at a later end.
                commitQuietly(begun);
            }
            listener.onAssigned(begun);
        }
        starts.ask(unknown, this::beginningOf); // last: may throw, and the others are to be read
    }

    /** All of one topic, or none. */
    private Set<TopicPartition> begun(Map<TopicPartition, ReadPosition> positions) {
        try {
            reader.add(positions);
        } catch (RejectedException e) {
            if (e.code().isUnknownPartition()) {
                return Set.of();
            }
            throw e;
        }
        reading.addAll(positions.keySet());
        positions.keySet().forEach(partition -> offsets.onStarted(partition, followed));
        return positions.keySet();
    }

    private OffsetQuery beginningOf(TopicPartition partition) {
        return switch (config.reset()) {
            case EARLIEST -> StartOffsets.earliest(partition);
            case LATEST -> StartOffsets.latest(partition);
            case NONE ->
                    throw new RejectedException(
                                    ErrorCode.OFFSET_OUT_OF_RANGE,
                                    "group '"
                                            + group.groupId()
                                            + "' has no committed offset for "
                                            + partition
                                            + ", and no offset reset policy is set")
                            .with("partition", partition.toString());
        };
    }

    // ---- commits

    private void commitWhenDue() {
        long now = clock.nanoTime();
        Duration every = group.autoCommit().orElse(null);
        if (every != null && now - autoCommittedNanos >= every.toNanos()) {
            autoCommittedNanos = now;
            commitQuietly(reading);
        }
    }

    private void commitQuietly(Set<TopicPartition> partitions) {
        var unused = offsets.commitChanged(partitions, followed);
    }

    @Override
    public void commit() {
        reader.cluster().await(commitAsync());
    }

    @Override
    public void commit(Map<TopicPartition, GroupOffset> wanted) {
        reader.cluster().await(commitAsync(wanted));
    }

    @Override
    public CompletableFuture<Void> commitAsync() {
        return commitAsync(positions());
    }

    @Override
    public CompletableFuture<Void> commitAsync(Map<TopicPartition, GroupOffset> wanted) {
        return offsets.commit(wanted, followed);
    }

    @Override
    public Map<TopicPartition, GroupOffset> committed(Set<TopicPartition> partitions) {
        requireOpen();
        return offsets.fetchCommitted(partitions);
    }

    // ---- transactions

    @Override
    public Map<TopicPartition, GroupOffset> positions() {
        return offsets.positions();
    }

    @Override
    public GroupMetadata groupMetadata() {
        if (group.autoCommit().isPresent()) {
            throw new IllegalStateException(
                    "a consumer whose offsets are sent in transactions needs"
                            + " GroupConfig.withoutAutoCommit()");
        }
        return new GroupMetadata(group.groupId(), followed.memberId(), followed.memberEpoch());
    }

    @Override
    public void seekToCommitted() {
        requireOpen();
        offsets.seekToCommitted();
    }

    // ---- as any reader

    @Override
    public void seek(TopicPartition partition, KqConsumer.Position position) {
        if (starting().contains(partition)) {
            reader.cluster()
                    .await(StartOffsets.resolveToRead(Map.of(partition, position), reader.lookup()))
                    .forEach(starts::told);
        } else {
            reader.seek(partition, position);
        }
    }

    @Override
    public void pause(Set<TopicPartition> partitions) {
        reader.pause(partitions);
    }

    @Override
    public void resume(Set<TopicPartition> partitions) {
        reader.resume(partitions);
    }

    @Override
    public long position(TopicPartition partition) {
        return !reading.contains(partition) && followed.partitions().containsKey(partition)
                ? NOT_KNOWN
                : reader.position(partition);
    }

    @Override
    public Map<TopicPartition, KqConsumer.Range> offsets(Set<TopicPartition> partitions) {
        return reader.offsets(partitions);
    }

    @Override
    public Map<TopicPartition, Stall> stalls() {
        Map<TopicPartition, Stall> stalls = new TreeMap<>(reader.stalls());
        starts.stalls((partition, why, lasts) -> stalls.put(partition, new Stall(why, lasts)));
        return stalls;
    }

    @Override
    public List<Jump> takeJumps() {
        return reader.takeJumps();
    }

    @Override
    public Optional<RejectedException> trouble() {
        return Optional.ofNullable(session.trouble());
    }

    @Override
    public void wakeup() {
        wokenUp.set(true);
        reader.wakeup();
    }

    @Override
    public void close() {
        if (!closed.compareAndSet(false, true)) {
            return;
        }
        reader.wakeup();
        if (group.autoCommit().isPresent() && Thread.currentThread().equals(polling)) {
            // Also while there is no coordinator: the next one may be at work within the time.
            awaitBriefly(offsets.commitChanged(reading, followed));
        }
        if (reader.cluster().loop().isCurrent()) {
            // In a callback, whose thread would have to do what this waits for.
            Threads.named("kq-close").newThread(this::leave).start();
        } else {
            leave();
        }
    }

    private void leave() {
        awaitBriefly(session.leave());
        reader.close(session::close);
    }

    private static void awaitBriefly(CompletableFuture<Void> done) {
        var unused =
                done.copy()
                        .completeOnTimeout(null, LEAVE_MAX.toMillis(), TimeUnit.MILLISECONDS)
                        .join();
    }
}
