package io.kq.broker.continuity;

import io.kq.broker.birth.DirectoryIdentity;
import io.kq.broker.config.HostPort.Peer;
import io.kq.broker.continuity.core.History;
import io.kq.broker.continuity.core.Marks;
import io.kq.broker.continuity.core.StartCheck;
import io.kq.broker.continuity.core.Verdict;
import io.kq.broker.continuity.core.VoterStatus;
import io.kq.broker.continuity.core.VoterStatus.Progress;
import io.kq.broker.continuity.core.VoterStatus.Voters;
import io.kq.runtime.Clock;
import io.kq.runtime.EventLoop;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Exchanges marks with the other voters: first to decide whether this one may start Raft, then to
 * be their witness. Public methods are for any thread; all state belongs to the loop, which blocks
 * on the disk.
 */
public final class ContinuityGuard implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(ContinuityGuard.class);

    private static final Duration WHILE_STARTING = Duration.ofMillis(200);
    private static final Duration WHILE_RUNNING = Duration.ofSeconds(1);

    private final Config config;
    private final Supplier<DirectoryIdentity> identity;
    private final MarksStore store;
    private final MarkExchange network;
    private final EventLoop loop;
    private final Clock clock;
    private final StartCheck check;
    private final StartMessages messages;
    private final CompletableFuture<Void> admitted = new CompletableFuture<>();
    private final Set<Peer> inFlight = new HashSet<>();

    private volatile Supplier<List<Progress>> groups = List::of;

    /**
     * Its own history is always the one in {@link #written}: a mark is durable before it is told.
     */
    private Marks marks;

    private Marks written;
    private boolean writesFail;
    private List<Progress> progress = List.of();

    /** The progress that the newest mark stands for. */
    private List<Progress> marked = List.of();

    /**
     * The settings of one process.
     *
     * @param peers {@code metadata.peers}
     * @param allowRollback {@code metadata.allow.rollback}
     * @param run random for each process
     */
    public record Config(List<Peer> peers, boolean allowRollback, long run) {}

    /** Reads the store. Blocking. */
    public ContinuityGuard(
            Config config,
            Supplier<DirectoryIdentity> identity,
            MarksStore store,
            MarkExchange network,
            EventLoop loop,
            Clock clock) {
        this.config = config;
        this.identity = identity;
        this.store = store;
        this.network = network;
        this.loop = loop;
        this.clock = clock;
        this.check = new StartCheck(clock.nanoTime());
        this.messages = new StartMessages(identity.get().nodeId(), clock.nanoTime());
        this.written = store.read(identity.get().raftName());
        this.marks = written;
    }

    /**
     * Begins, and goes on until it is closed.
     *
     * @return completes when this node may start Raft, which may be never; fails with {@link
     *     io.kq.broker.config.StartRefusedException} or {@link UncheckedIOException}
     */
    public CompletableFuture<Void> start() {
        loop.submit(this::tick);
        return admitted;
    }

    /** Where to read this node's Raft groups, while it is a voter. */
    public void watch(Supplier<List<Progress>> running) {
        groups = running;
    }

    /** Another node has sent its status; completes with this node's. */
    public CompletableFuture<VoterStatus> exchange(VoterStatus peer) {
        CompletableFuture<VoterStatus> reply = new CompletableFuture<>();
        loop.submit(() -> {
            onStatus(peer);
            reply.complete(status());
        });
        return reply;
    }

    /** Ends the loop and writes what was learned since the last tick. Blocking. */
    @Override
    public void close() {
        loop.close();
        tryWrite(marks);
    }

    private void tick() {
        DirectoryIdentity now = identity.get();
        if (!now.isVoter() || (now.voters().size() == 1 && !mayHaveGrown(now))) {
            admitted.complete(null);
        } else {
            if (isAdmitted()) {
                advance(now);
            } else {
                tryWrite(marks);
                decide();
            }
            tellPeers();
        }
        loop.schedule(isAdmitted() ? WHILE_RUNNING : WHILE_STARTING, this::tick);
    }

    /** A copy from when this was the only voter knows no others; the configuration may. */
    private boolean mayHaveGrown(DirectoryIdentity now) {
        return !admitted.isDone()
                && config.peers().stream().anyMatch(peer -> peer.nodeId() != now.nodeId());
    }

    /** An idle voter makes no marks, so an older copy of it that lacks nothing passes. */
    private void advance(DirectoryIdentity now) {
        marks = marks.among(now.raftName(), voters(now).names().values());
        progress = groups.get();
        if (tryWrite(progress.equals(marked) ? marks : marks.advanced(config.run()))) {
            marked = progress;
        }
    }

    private void tellPeers() {
        DirectoryIdentity now = identity.get();
        Set<Peer> peers = new LinkedHashSet<>();
        if (!isAdmitted()) {
            // The voters on this disk may all have been replaced, or have moved, since it last ran.
            peers.addAll(config.peers());
        }
        now.voters().forEach(v -> peers.add(new Peer(v.nodeId(), v.nodeAddress())));
        peers.removeIf(peer -> peer.nodeId() == now.nodeId());
        for (Peer peer : peers) {
            if (inFlight.add(peer)) {
                var _ =
                        network.exchange(peer, status())
                                .thenAccept(reply -> loop.submit(() -> onReply(peer, reply)))
                                .whenComplete((done, failure) ->
                                        loop.submit(() -> inFlight.remove(peer)));
            }
        }
    }

    private void onReply(Peer peer, Optional<VoterStatus> reply) {
        if (reply.isPresent()) {
            onStatus(reply.get());
        } else if (!admitted.isDone()) {
            check.onOlderVersion(peer.nodeId(), clock.nanoTime());
            decide();
        }
    }

    private void onStatus(VoterStatus peer) {
        DirectoryIdentity now = identity.get();
        if (!peer.clusterId().equals(now.clusterId())
                || peer.nodeId() == now.nodeId()
                || !now.isVoter()) {
            return;
        }
        if (!admitted.isDone()) {
            marks = marks.learning(peer.marks());
            check.onStatus(peer, clock.nanoTime());
            decide();
        } else if (isAdmitted()) {
            witness(peer);
        }
    }

    private void witness(VoterStatus peer) {
        History ofSelf = peer.marks().of(marks.name());
        if (peer.voting() && !marks.own().includes(ofSelf)) {
            // The two already share their Raft groups, so refusing a later start protects nothing.
            LOG.error(
                    "VOLUME_ROLLED_BACK: voter {} has seen a later state of this voter's data"
                            + " directory, but was unreachable when this node started. Check topics"
                            + " and group offsets for lost changes",
                    peer.nodeId());
            tryWrite(marks.recovered(ofSelf).advanced(config.run()));
        }
        marks = marks.learning(peer.marks());
        UUID name = peer.marks().name();
        if (!marks.of(name).isSameRunAs(written.of(name))) {
            // Most copies are taken of a stopped node: its next start must not wait for a tick.
            tryWrite(marks);
        }
    }

    private void decide() {
        if (admitted.isDone()) {
            return;
        }
        long now = clock.nanoTime();
        Verdict verdict = check.decide(status(), now);
        switch (verdict.kind()) {
            case AWAIT_VOTERS, AWAIT_RECOVERY -> {
                if (marks.isRolledBack()) {
                    // A restart must not forget it: the witness may be down by then.
                    tryWrite(marks);
                }
                messages.waiting(verdict, now);
            }
            case DIVERGED -> admitted.completeExceptionally(messages.diverged(verdict));
            case START -> {
                tryWrite(marks.advanced(config.run()));
                admit();
            }
            case CATCH_UP -> {
                LOG.warn(
                        "VOLUME_ROLLED_BACK: this voter's data directory is an older copy. The"
                                + " other voters hold what it lacks; catching up from them");
                admitAs(marks.recovered(marks.of(marks.name())));
            }
            case OVERRIDE -> {
                LOG.warn(
                        "VOLUME_ROLLED_BACK: voting from an older copy of the data directory"
                            + " because metadata.allow.rollback=true. Acknowledged metadata and"
                            + " group offsets may be lost. Remove the setting after this start");
                admitAs(marks.overridden());
            }
        }
    }

    /** Without the write, the next start would find the same rollback again. */
    private void admitAs(Marks repaired) {
        try {
            write(repaired.advanced(config.run()));
            admit();
        } catch (IOException e) {
            admitted.completeExceptionally(new UncheckedIOException(e));
        }
    }

    private void admit() {
        admitted.complete(null);
        tellPeers();
    }

    private boolean isAdmitted() {
        return admitted.isDone() && !admitted.isCompletedExceptionally();
    }

    /** A failure only delays detection, and the next tick tries again. */
    private boolean tryWrite(Marks next) {
        try {
            write(next);
            writesFail = false;
        } catch (IOException e) {
            if (!writesFail) {
                LOG.warn("Cannot write the voter marks, will retry cause={}", e.toString());
            }
            writesFail = true;
        }
        return !writesFail;
    }

    private void write(Marks next) throws IOException {
        if (!next.equals(written)) {
            store.write(next);
        }
        written = next;
        marks = next;
    }

    private VoterStatus status() {
        DirectoryIdentity now = identity.get();
        return new VoterStatus(
                now.clusterId(),
                now.nodeId(),
                voters(now),
                new Marks(now.raftName(), marks.own(), marks.seen()),
                isAdmitted() && now.isVoter(),
                config.allowRollback(),
                progress);
    }

    private static Voters voters(DirectoryIdentity now) {
        Map<Integer, UUID> names = new HashMap<>();
        now.voters().forEach(voter -> names.put(voter.nodeId(), voter.directoryId()));
        return new Voters(now.votersVersion(), names);
    }
}
