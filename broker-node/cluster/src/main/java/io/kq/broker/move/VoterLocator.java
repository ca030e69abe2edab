package io.kq.broker.move;

import io.kq.broker.birth.DirectoryIdentity;
import io.kq.broker.birth.DirectoryIdentity.Voter;
import io.kq.broker.birth.NodeIdentity;
import io.kq.broker.config.HostPort;
import io.kq.broker.move.NodeProbe.Announcement;
import io.kq.broker.move.NodeProbe.Sighting;
import io.kq.metadata.MetadataSource;
import io.kq.metadata.record.VoterSet;
import io.kq.runtime.EventLoop;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the voters' addresses on this node current, without needing a quorum. A voter asks each
 * other voter for its Raft address over the node port, and announces its own with the request. An
 * announced address is tried only if the voter does not respond at the recorded one, so a second
 * process with a copy of a disk cannot displace the first.
 *
 * <p>All state belongs to the loop, which may block on the disk.
 */
public final class VoterLocator {

    private static final Logger LOG = LoggerFactory.getLogger(VoterLocator.class);

    private static final Duration TICK = Duration.ofSeconds(1);

    /** Between requests to a voter that knows this one: it may be restored from an older disk. */
    private static final int TICKS_WHEN_SETTLED = 30;

    /** Unsuccessful requests in a row before the log says so. */
    private static final int FAILURES_BEFORE_WARNING = 10;

    private final Addresses addresses;
    private final MetadataSource metadata;
    private final Consumer<List<VoterSet.Voter>> raft;
    private final NodeProbe network;
    private final EventLoop loop;
    private final Map<Integer, Contact> contacts = new HashMap<>();

    /** What this node knows of the voters' addresses. */
    public record Addresses(NodeIdentity identity, StaleEndpoints stale, Announcements announced) {}

    /** The requests to one voter. */
    private static final class Contact {
        private boolean inFlight;
        private int ticksLeft;
        private int failures;
        private Optional<Voter> announced = Optional.empty();
    }

    /** A voter that responded, and the address at which it did. */
    private record Found(HostPort nodeAddress, Sighting sighting) {}

    /**
     * @param raft is told the voters' addresses after each response; must not block
     */
    public VoterLocator(
            Addresses addresses,
            MetadataSource metadata,
            Consumer<List<VoterSet.Voter>> raft,
            NodeProbe network,
            EventLoop loop) {
        this.addresses = addresses;
        this.metadata = metadata;
        this.raft = raft;
        this.network = network;
        this.loop = loop;
    }

    /** Runs until the loop is closed. Any thread. */
    public void start() {
        loop.submit(this::tick);
    }

    private void tick() {
        DirectoryIdentity now = addresses.identity().now();
        for (Voter voter : now.voters()) {
            boolean peer = now.isVoter() && voter.nodeId() != now.nodeId();
            if (peer || addresses.stale().isPending(voter.nodeId())) {
                askIfDue(voter, contacts.computeIfAbsent(voter.nodeId(), id -> new Contact()));
            }
        }
        if (metadata.controller().nodeId() >= 0) {
            settleFormerVoters(now);
        }
        loop.schedule(TICK, this::tick);
    }

    private void settleFormerVoters(DirectoryIdentity now) {
        try {
            addresses
                    .stale()
                    .settleAllBut(
                            now.voters().stream().map(Voter::nodeId).toList(), metadata.image());
        } catch (UncheckedIOException notDurable) {
            LOG.warn("Cannot record a removed voter, will retry cause={}", notDurable.toString());
        }
    }

    private void askIfDue(Voter voter, Contact contact) {
        Optional<Voter> announced = addresses.announced().of(voter.nodeId());
        boolean news = !announced.equals(contact.announced);
        if (contact.inFlight || (--contact.ticksLeft > 0 && !news)) {
            return;
        }
        contact.inFlight = true;
        contact.announced = announced;
        Optional<HostPort> elsewhere =
                announced.map(Voter::nodeAddress).filter(at -> !at.equals(voter.nodeAddress()));
        var _ =
                ask(voter, voter.nodeAddress())
                        .thenCompose(found ->
                                found.isEmpty() && elsewhere.isPresent()
                                        ? ask(voter, elsewhere.get())
                                        : CompletableFuture.completedFuture(found))
                        .thenAccept(found -> loop.submit(() -> onResult(voter, contact, found)));
    }

    private CompletableFuture<Optional<Found>> ask(Voter voter, HostPort address) {
        DirectoryIdentity now = addresses.identity().now();
        return network.probe(
                        address, now.ownVoter().map(own -> new Announcement(now.clusterId(), own)))
                .handle((sighting, failure) ->
                        Optional.ofNullable(sighting)
                                .filter(there -> there.is(now.clusterId(), voter.nodeId()))
                                .map(there -> new Found(address, there)));
    }

    private void onResult(Voter voter, Contact contact, Optional<Found> found) {
        contact.inFlight = false;
        boolean settled = found.isPresent() && record(voter, found.get());
        contact.ticksLeft = settled ? TICKS_WHEN_SETTLED : 0;
        contact.failures = settled ? 0 : contact.failures + 1;
        if (contact.failures == FAILURES_BEFORE_WARNING) {
            warn(voter, found);
        }
    }

    /** Returns whether each of the two nodes knows where the other is. */
    private boolean record(Voter voter, Found found) {
        Sighting sighting = found.sighting();
        Voter current =
                voter.at(
                        sighting.node().raftAddress().orElse(voter.raftAddress()),
                        found.nodeAddress());
        StaleEndpoints stale = addresses.stale();
        try {
            if (!current.equals(voter)) {
                addresses.identity().change(now -> now.withAddresses(List.of(current)));
                LOG.info(
                        "Found a voter at a new address node={} raftAddress={} nodeAddress={}",
                        voter.nodeId(),
                        current.raftAddress(),
                        current.nodeAddress());
            }
            if (stale.isPending(voter.nodeId())) {
                metadata.image()
                        .broker(voter.nodeId())
                        .filter(broker -> broker.incarnationId().equals(sighting.incarnationId()))
                        .ifPresent(stale::registered);
            }
        } catch (UncheckedIOException notDurable) {
            LOG.warn("Cannot record a voter's address, will retry cause={}", notDurable.toString());
            return false;
        }
        raft.accept(addresses.identity().now().voters().stream().map(Voter::inRaft).toList());
        return !stale.isPending(voter.nodeId()) && wrongAddressOfSelf(sighting).isEmpty();
    }

    /** The Raft address that the other node has for this voter, if it is not the current one. */
    private Optional<HostPort> wrongAddressOfSelf(Sighting other) {
        return addresses
                .identity()
                .now()
                .ownVoter()
                .flatMap(own ->
                        other.node().voters().stream()
                                .filter(own::isSameVoter)
                                .map(Voter::raftAddress)
                                .filter(address -> !address.equals(own.raftAddress()))
                                .findFirst());
    }

    /** A voter that is merely down is left to the health check, unless there is no quorum. */
    private void warn(Voter voter, Optional<Found> found) {
        if (found.isPresent()) {
            wrongAddressOfSelf(found.get().sighting())
                    .ifPresent(address ->
                            LOG.warn(
                                    "Voter {} still dials this voter at {}: another process"
                                            + " runs there with a copy of this disk, or that"
                                            + " voter cannot reach this node port or runs a"
                                            + " version that cannot follow a move",
                                    voter.nodeId(),
                                    address));
        } else if (metadata.controller().nodeId() < 0 || voter.raftAddress().port() == 0) {
            LOG.warn(
                    "Voter {} does not respond at {}; if it has moved, correct metadata.peers",
                    voter.nodeId(),
                    voter.nodeAddress());
        }
    }
}
