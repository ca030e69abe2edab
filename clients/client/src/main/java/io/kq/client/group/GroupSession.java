package io.kq.client.group;

import io.kq.client.metadata.ClusterView;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.TopicPartition;
import io.kq.runtime.Backoff;
import io.kq.runtime.Clock;
import io.kq.runtime.EventLoop;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * A member's place in its group: joins, stays, comes back when the stream or the coordinator is
 * lost, begins anew when it was taken for dead. Methods for any thread unless said otherwise; all
 * else is on the client's loop.
 */
public final class GroupSession {

    private static final Duration VIEW_MAX = Duration.ofMillis(500);
    private static final Duration LOOK = Duration.ofMillis(100);
    private static final Duration HEARTBEAT_BEFORE_JOINED = Duration.ofSeconds(1);

    private final EventLoop loop;
    private final Clock clock;
    private final GroupConfig config;
    private final Duration requestTimeout;
    private final CoordinatorSearch search;
    private final SessionLinks links;
    private final Runnable onNews;
    private final PendingCommits commits = new PendingCommits();

    private final Wishes wishes = new Wishes();
    private @Nullable Link link;
    private String memberId = "";
    private int epoch;
    private int incarnation = 1;
    private long nextAssignment = 1;
    private Duration heartbeatInterval = HEARTBEAT_BEFORE_JOINED;

    /** The application has not polled for too long, and is no member until it does. */
    private boolean away;

    private boolean started;
    private boolean reconnectPlanned;
    private boolean closed;
    private @Nullable CompletableFuture<Void> left;

    private final MemberPulse pulse;
    private volatile MemberAssignment assignment = MemberAssignment.NONE;
    private volatile @Nullable RejectedException fatal;

    /** Why it is not joined now; null: it is. */
    private volatile @Nullable RejectedException trouble =
            new RejectedException(ErrorCode.NOT_READY, "it has not joined yet");

    /**
     * @param view tells where nodes are
     * @param requestTimeout bound of a commit
     * @param onNews told of each new assignment, and of the end, on the loop
     */
    public GroupSession(
            EventLoop loop,
            Clock clock,
            GroupConfig config,
            Duration requestTimeout,
            ClusterView view,
            SessionLinks links,
            Runnable onNews) {
        this.loop = loop;
        this.clock = clock;
        this.config = config;
        this.requestTimeout = requestTimeout;
        this.search = new CoordinatorSearch(view, config.groupId());
        this.links = links;
        this.onNews = onNews;
        this.pulse = new MemberPulse(loop, clock, config, this::askAnew);
    }

    // ---- what the application does

    /** Joins, or subscribes otherwise. */
    public void subscribe(Subscription wanted) {
        loop.submit(() -> {
            boolean idle = wishes.isEmpty();
            wishes.want(wanted);
            if (idle) {
                connectWhenKnown(clock.nanoTime());
            } else if (link != null && link.joined) {
                link.join(wishes.ask());
            }
            if (!started) {
                started = true;
                look();
            }
        });
    }

    /** The newest assignment. */
    public MemberAssignment assignment() {
        return assignment;
    }

    /** Why this member will never be one again; empty until then. */
    public @Nullable RejectedException fatal() {
        return fatal;
    }

    /** Why it is not in its group now, though it tries; null: it is. */
    public @Nullable RejectedException trouble() {
        return trouble;
    }

    /** Why it does not read what it wanted last, but what it did before; told once. */
    public @Nullable RejectedException takeRefusal() {
        return wishes.takeRefusal();
    }

    /** Whether this process and its application are alive. */
    public MemberPulse pulse() {
        return pulse;
    }

    /** Nothing is read any more of what {@code of} does not name. */
    public void release(MemberAssignment of) {
        loop.submit(() -> {
            Link present = link;
            if (present != null && present.joined && of.incarnation() == incarnation) {
                present.stream().release(of.version());
            }
        });
    }

    /**
     * Commits; goes on over lost streams and coordinators.
     *
     * @param by the assignment under which it was read: nothing of a member that was taken for dead
     *     counts for the one that came after it
     * @return completes when it is safe; fails with {@link RejectedException}: FENCED_MEMBER_EPOCH
     *     (a partition is another member's), UNKNOWN_MEMBER, DEADLINE_EXCEEDED (indefinite)
     */
    public CompletableFuture<Void> commit(
            Map<TopicPartition, GroupOffset> offsets, MemberAssignment by) {
        CompletableFuture<Void> done = new CompletableFuture<>();
        loop.submit(() -> enqueue(offsets, by, done));
        return done;
    }

    /**
     * Leaves; completes when the group knows. One that is not with its coordinator just now goes
     * back to it first: else it would count as a member until its session timeout.
     */
    public CompletableFuture<Void> leave() {
        CompletableFuture<Void> gone = new CompletableFuture<>();
        loop.submit(() -> {
            boolean mayBeMember = !memberId.isEmpty() || (link != null && link.joining);
            if (closed || fatal != null || !mayBeMember) {
                gone.complete(null);
                return;
            }
            left = gone;
            if (link != null && link.joined) {
                link.leave();
            }
        });
        return gone;
    }

    /** Ends all. On the loop. */
    public void close() {
        closed = true;
        if (link != null) {
            link.end();
        }
        commits.failAll(isClosed());
    }

    private static RejectedException isClosed() {
        return new RejectedException(ErrorCode.NOT_READY, "the consumer is closed");
    }

    // ---- on the loop

    private void enqueue(
            Map<TopicPartition, GroupOffset> offsets,
            MemberAssignment by,
            CompletableFuture<Void> done) {
        if (closed || fatal != null) {
            done.completeExceptionally(Objects.requireNonNullElse(fatal, isClosed()));
            return;
        }
        if (by.incarnation() != incarnation) {
            done.completeExceptionally(by.outdated());
            return;
        }
        send(commits.add(offsets, done, clock.nanoTime(), epoch));
    }

    private void send(long id) {
        Link present = link;
        if (present != null && present.joined) {
            commits.say(id, present.stream());
        }
    }

    /** The first time; a view of the cluster tells where to go, if there is one soon. */
    private void connectWhenKnown(long sinceNanos) {
        if (search.isKnown() || clock.nanoTime() - sinceNanos >= VIEW_MAX.toNanos()) {
            connect();
        } else {
            loop.schedule(Backoff.REQUEST.first(), () -> connectWhenKnown(sinceNanos));
        }
    }

    private void connect() {
        if (closed || fatal != null || away || link != null || wishes.isEmpty()) {
            return;
        }
        Link next = new Link();
        link = next;
        next.stream = links.open(search.next(), next);
    }

    private void reconnect(RejectedException why) {
        link = null;
        trouble = why;
        search.lost();
        if (reconnectPlanned || closed || fatal != null || away) {
            return;
        }
        reconnectPlanned = true;
        loop.schedule(
                search.pause(),
                () -> {
                    reconnectPlanned = false;
                    connect();
                });
    }

    /** After a standstill the coordinator is asked anew: its last word says nothing. */
    private void askAnew() {
        Link present = link;
        if (present != null && present.joining) {
            present.end();
            reconnect(new RejectedException(ErrorCode.UNREACHABLE, "this process was paused"));
        }
    }

    /** From time to time: whoever is silent, and whatever takes too long. */
    private void look() {
        if (closed || fatal != null) {
            return;
        }
        long now = clock.nanoTime();
        pulse.look(now);
        commits.expire(now, requestTimeout, trouble);
        boolean late = pulse.isLate(now);
        if (late && !away) {
            away = true;
            leaveForNow();
        } else if (!late && away) {
            away = false;
            connect();
        }
        Link present = link;
        if (present != null) {
            present.look(now);
        }
        loop.schedule(LOOK, this::look);
    }

    /** Whatever the stream says after that is of the member that left. */
    private void leaveForNow() {
        Link present = link;
        link = null;
        if (present != null && present.joining) {
            present.stream().leave();
        } else if (present != null) {
            present.end();
        }
        beginAnew(pulse.lateness());
    }

    /** All that it had is lost. */
    private void beginAnew(RejectedException why) {
        memberId = "";
        epoch = 0;
        incarnation++;
        trouble = why;
        commits.failAll(why);
        pulse.settled();
        assignment = MemberAssignment.empty(incarnation, nextAssignment++);
        onNews.run();
    }

    private void end(RejectedException why) {
        fatal = why;
        beginAnew(why);
    }

    /** One stream. What an older one says is of no interest. */
    private final class Link implements SessionLink.Listener {

        private @Nullable SessionLink stream;
        private boolean joining;
        private boolean joined;
        private boolean toldToLeave;
        private Heartbeats heartbeats = new Heartbeats(clock, heartbeatInterval);

        private SessionLink stream() {
            SessionLink open = stream;
            if (open == null) {
                throw new IllegalStateException("not open yet");
            }
            return open;
        }

        private boolean isCurrent() {
            return link == this && !closed;
        }

        void end() {
            if (stream != null) {
                stream.close();
            }
        }

        void leave() {
            toldToLeave = true;
            stream().leave();
        }

        /** What was said last is the end of it, however the stream ended. */
        private boolean hasLeft() {
            CompletableFuture<Void> leaving = left;
            if (!toldToLeave || leaving == null) {
                return false;
            }
            link = null;
            return leaving.complete(null);
        }

        void look(long now) {
            if (!joining) {
                return;
            }
            if (heartbeats.isDue(now)) {
                stream().heartbeat();
            }
            if (heartbeats.isSilent(now)) {
                end();
                reconnect(
                        new RejectedException(
                                ErrorCode.UNREACHABLE, "the coordinator does not answer"));
            }
        }

        @Override
        public void onReady() {
            if (isCurrent() && !joining) {
                joining = true;
                heartbeats = new Heartbeats(clock, heartbeatInterval);
                join(wishes.askAnew());
            }
        }

        private void join(@Nullable Subscription wanted) {
            if (wanted != null) {
                stream().join(memberId, incarnation, wanted);
            }
        }

        @Override
        public void onJoined(String id, int memberEpoch, Duration interval) {
            if (!isCurrent()) {
                return;
            }
            onAlive();
            pulse.settled();
            search.found();
            trouble = null;
            memberId = id;
            epoch = Math.max(epoch, memberEpoch);
            if (!interval.equals(heartbeatInterval)) {
                heartbeatInterval = interval;
                heartbeats = new Heartbeats(clock, interval);
            }
            wishes.agreed();
            join(wishes.ask());
            if (!joined) {
                joined = true;
                commits.ids().forEach(GroupSession.this::send);
                if (left != null) {
                    leave();
                }
            }
        }

        @Override
        public void onAssignment(SessionLink.Assigned assigned) {
            if (isCurrent()) {
                onAlive();
                epoch = assigned.epoch();
                assignment = MemberAssignment.of(incarnation, nextAssignment++, memberId, assigned);
                onNews.run();
            }
        }

        @Override
        public void onCommitted(long id, Map<TopicPartition, RejectedException> refused) {
            if (isCurrent()) {
                onAlive();
                commits.answered(id, refused);
            }
        }

        @Override
        public void onCommitFailed(long id, RejectedException why) {
            if (!isCurrent()) {
                return;
            }
            onAlive();
            if (why.code().isRetriable()) {
                // Sent again by the next stream, or here a little later.
                commits.putOff(id, why);
                loop.schedule(Backoff.REQUEST.max(), () -> sendAgain(id));
                return;
            }
            commits.refused(id, why);
        }

        private void sendAgain(long id) {
            if (isCurrent()) {
                send(id);
            }
        }

        @Override
        public void onAlive() {
            heartbeats.heard();
        }

        @Override
        public void onFenced(RejectedException why) {
            if (!isCurrent()) {
                return;
            }
            end();
            if (hasLeft()) {
                return;
            }
            switch (why.code()) {
                case UNKNOWN_MEMBER -> {
                    beginAnew(why);
                    CompletableFuture<Void> leaving = left;
                    if (leaving == null) {
                        reconnect(why);
                    } else {
                        link = null;
                        leaving.complete(null);
                    }
                }
                case FENCED_MEMBER_EPOCH -> replaced(why);
                default -> onClosed(true, why);
            }
        }

        /** Only a static member's place can be another process'. */
        private void replaced(RejectedException why) {
            if (config.instanceId().isEmpty()) {
                beginAnew(why);
                reconnect(why);
            } else {
                GroupSession.this.end(why);
            }
        }

        @Override
        public void onClosed(boolean wasReady, RejectedException why) {
            if (!isCurrent() || hasLeft()) {
                return;
            }
            boolean passes = why.code().isRetriable() || !joining;
            if (passes || why.code() == ErrorCode.UNREACHABLE || wishes.refused(why)) {
                reconnect(why);
            } else {
                link = null;
                GroupSession.this.end(why);
            }
        }
    }
}
