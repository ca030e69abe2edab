package io.kq.metadata.raft;

import io.kq.metadata.record.AppliedEntry;
import io.kq.metadata.record.VoterSet;
import io.kq.metadata.record.VoterSet.Voter;
import io.kq.runtime.Clock;
import java.io.IOException;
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
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.IntPredicate;
import org.apache.ratis.proto.RaftProtos.CommitInfoProto;
import org.apache.ratis.proto.RaftProtos.RoleInfoProto;
import org.apache.ratis.proto.RaftProtos.ServerRpcProto;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.protocol.RaftClientAsynchronousProtocol;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.protocol.RaftClientRequest;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.protocol.SetConfigurationRequest;
import org.apache.ratis.protocol.TransferLeadershipRequest;
import org.apache.ratis.protocol.exceptions.ReconfigurationInProgressException;
import org.apache.ratis.protocol.exceptions.ReconfigurationTimeoutException;
import org.apache.ratis.protocol.exceptions.SetConfigurationException;
import org.apache.ratis.server.DivisionInfo;
import org.apache.ratis.server.RaftConfiguration;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.apache.ratis.thirdparty.com.google.protobuf.UnsafeByteOperations;
import org.apache.ratis.util.LifeCycle;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * This node's handle on one Raft group, either the metadata group or a coordination shard. It
 * appends entries, reports the leader and the voters, changes the voters, and transfers the
 * leadership. Callers see terms and indexes only as plain numbers, never as Ratis types.
 *
 * <p>Any thread may call it. Futures complete on Ratis' threads.
 */
public final class RatisGroup {

    private static final Logger LOG = LoggerFactory.getLogger(RatisGroup.class);

    /** A voter counts as up if it has responded within this time. */
    private static final Duration UP_TIMEOUT = Duration.ofSeconds(2);

    private static final Duration TRANSFER_MAX = Duration.ofSeconds(1);

    private final RaftServer server;
    private final RaftPeers peers;
    private final RaftGroupId groupId;

    /**
     * Identifies this process' writes together with a call id. Call ids must not repeat: Ratis'
     * retry cache would return the earlier reply and write nothing.
     */
    private final ClientId clientId;

    private final AtomicLong nextCallId = new AtomicLong(1);

    /** Watches for entries that stay uncommitted while this node leads. */
    private final CommitWatch commits =
            new CommitWatch(() -> writeRequest(Message.EMPTY), Clock.system());

    RatisGroup(RaftServer server, RaftPeers peers, RaftGroupId groupId, ClientId clientId) {
        this.server = server;
        this.peers = peers;
        this.groupId = groupId;
        this.clientId = clientId;
    }

    /**
     * Appends an entry.
     *
     * @param entry is not copied, so the caller must not modify it afterwards
     * @return completes on a Ratis thread once this node has applied the entry; any failure means
     *     that the outcome is unknown
     */
    public CompletableFuture<AppliedEntry> append(byte[] entry) {
        if (entry.length > RaftSettings.CONTENT_BYTES_MAX) {
            // Such an entry would make Ratis' leader step down.
            return CompletableFuture.failedFuture(
                    new IllegalArgumentException("an entry of " + entry.length + " bytes"));
        }
        return write(Message.valueOf(UnsafeByteOperations.unsafeWrap(entry)))
                .thenCompose(RatisGroup::entryOf);
    }

    /**
     * Appends an empty entry, which carries the commit index to the followers. Otherwise they would
     * learn it only with the next entry or heartbeat.
     */
    public void announceCommitted() {
        // A failure is harmless, because the next heartbeat also carries the commit index.
        var _ = write(Message.EMPTY);
    }

    /**
     * Checks for entries that stay uncommitted. One thread calls it every {@link
     * CommitWatch#INTERVAL}.
     */
    void checkCommits() {
        try {
            commits.check(server.getDivision(groupId));
        } catch (IOException | IllegalStateException closed) {
            LOG.debug("Skipped a Raft group that is not open group={}", groupId, closed);
        }
    }

    /**
     * Returns how long this leader has had pending entries without applying any. Empty if it is not
     * the leader or is not waiting.
     */
    Optional<Duration> stalledFor() {
        try {
            return commits.stalledFor(info());
        } catch (IOException closed) {
            return Optional.empty();
        }
    }

    private RaftClientRequest writeRequest(Message message) {
        return RaftClientRequest.newBuilder()
                .setClientId(clientId)
                .setServerId(server.getId())
                .setGroupId(groupId)
                .setCallId(nextCallId.getAndIncrement())
                .setMessage(message)
                .setType(RaftClientRequest.writeRequestType())
                .build();
    }

    private CompletableFuture<RaftClientReply> write(Message message) {
        try {
            // Submit to the group directly. The server's own method would hand the request to a
            // pool thread, and block this one meanwhile.
            return ((RaftClientAsynchronousProtocol) server.getDivision(groupId))
                    .submitClientRequestAsync(writeRequest(message));
        } catch (IOException | RuntimeException e) {
            return CompletableFuture.failedFuture(e);
        }
    }

    /** Ratis can report a failure in the reply instead of failing the future. */
    private static CompletableFuture<AppliedEntry> entryOf(RaftClientReply reply) {
        return reply.isSuccess()
                ? CompletableFuture.completedFuture(EntryReply.fromMessage(reply.getMessage()))
                : CompletableFuture.failedFuture(reply.getException());
    }

    /**
     * The current term if this node leads and has applied the term's first entry; otherwise empty.
     */
    public OptionalLong readyTerm() {
        try {
            DivisionInfo info = info();
            long term = info.getCurrentTerm();
            return info.getLifeCycleState().isRunning()
                            && info.isLeaderReady()
                            && info.getCurrentTerm() == term
                    ? OptionalLong.of(term)
                    : OptionalLong.empty();
        } catch (IOException closed) {
            return OptionalLong.empty();
        }
    }

    /** The p99 fsync time of this node's log over the last minutes, in seconds; 0 if unknown. */
    public double syncSeconds() {
        try {
            return RatisSyncTimes.seconds(server.getDivision(groupId).getMemberId());
        } catch (IOException closed) {
            return 0;
        }
    }

    /** The longest election timeout that Ratis uses now; zero once the group is closed. */
    public Duration electionTimeoutMax() {
        try {
            return Duration.ofMillis(server.getDivision(groupId).properties().maxRpcTimeoutMs());
        } catch (IOException closed) {
            return Duration.ZERO;
        }
    }

    /**
     * The group's state as this node sees it. A closed or failed group is not {@link View#alive};
     * for the metadata group, the process must then halt.
     */
    public View view() {
        try {
            RaftServer.Division division = server.getDivision(groupId);
            DivisionInfo info = division.getInfo();
            RaftPeerId leader = info.getLeaderId();
            LifeCycle.State state = info.getLifeCycleState();
            return new View(
                    !state.isClosingOrClosed() && state != LifeCycle.State.EXCEPTION,
                    leader == null ? -1 : RaftNames.nodeId(leader),
                    info.getCurrentTerm(),
                    division.getRaftLog().getLastCommittedIndex(),
                    voters(division));
        } catch (IOException closed) {
            return new View(false, -1, 0, -1, List.of());
        }
    }

    private List<VoterView> voters(RaftServer.Division division) {
        DivisionInfo info = division.getInfo();
        List<VoterView> voters = new ArrayList<>();
        for (RaftPeer peer : division.getRaftConf().getCurrentPeers()) {
            boolean self = peer.getId().equals(division.getId());
            long committed = -1;
            for (CommitInfoProto commit : division.getCommitInfos()) {
                if (commit.getServer().getId().equals(peer.getId().toByteString())) {
                    committed = commit.getCommitIndex();
                }
            }
            long localCommitIndex = division.getRaftLog().getLastCommittedIndex();
            voters.add(
                    new VoterView(
                            peers.voter(peer),
                            self
                                    ? 0
                                    : info.isLeader()
                                            ? Math.max(0, localCommitIndex - committed)
                                            : -1,
                            self || isUp(info, peer.getId())));
        }
        return voters;
    }

    /** Only a leader hears from all voters. On a follower, only the leader counts as up. */
    private boolean isUp(DivisionInfo info, RaftPeerId peer) {
        return info.isLeader()
                ? silence(info, peer).compareTo(UP_TIMEOUT) < 0
                : peer.equals(info.getLeaderId());
    }

    /**
     * The time since this leader last heard from a voter. Less than the election timeout counts as
     * zero, because the heartbeat interval of an idle group derives from that timeout.
     */
    private Duration silence(DivisionInfo info, RaftPeerId peer) {
        for (ServerRpcProto follower : RoleInfos.of(info).getLeaderInfo().getFollowerInfoList()) {
            if (follower.getId().getId().equals(peer.toByteString())) {
                long millis = follower.getLastRpcElapsedTimeMs();
                long timeoutMillis =
                        RaftServerConfigKeys.Rpc.timeoutMin(server.getProperties(), line -> {})
                                .toLong(TimeUnit.MILLISECONDS);
                return Duration.ofMillis(millis < timeoutMillis ? 0 : millis);
            }
        }
        return Duration.ofMillis(Long.MAX_VALUE);
    }

    /**
     * The time since this node last heard from each voter that should respond to it. A leader
     * reports each follower's silence, a node without a leader reports the time since it had one
     * for all other voters, and a follower reports nothing.
     */
    Map<RaftPeerId, Duration> silences() {
        Map<RaftPeerId, Duration> silences = new HashMap<>();
        try {
            RaftServer.Division division = server.getDivision(groupId);
            DivisionInfo info = division.getInfo();
            // A shard that is being opened has no role yet, and Ratis throws if asked about it.
            boolean started = info.getCurrentRole() != null;
            if (started && (info.isLeader() || info.getLeaderId() == null)) {
                for (RaftPeer peer : division.getRaftConf().getCurrentPeers()) {
                    if (!peer.getId().equals(division.getId())) {
                        silences.put(
                                peer.getId(),
                                info.isLeader()
                                        ? silence(info, peer.getId())
                                        : timeWithoutLeader(info));
                    }
                }
            }
        } catch (IOException closed) {
            // A closed group expects no responses.
        }
        return silences;
    }

    private static Duration timeWithoutLeader(DivisionInfo info) {
        RoleInfoProto role = RoleInfos.of(info);
        return Duration.ofMillis(
                role.hasCandidateInfo()
                        ? role.getCandidateInfo().getLastLeaderElapsedTimeMs()
                        : role.getFollowerInfo().getLeaderInfo().getLastRpcElapsedTimeMs());
    }

    /**
     * The committed voter set, sorted by node id.
     *
     * @return empty during a change of voters, or if this node has not received a voter set yet
     */
    public Optional<List<Voter>> voters() {
        try {
            RaftServer.Division division = server.getDivision(groupId);
            RaftConfiguration configuration = division.getRaftConf();
            boolean committed =
                    configuration.getLogEntryIndex()
                            <= division.getRaftLog().getLastCommittedIndex();
            boolean changing = !configuration.getPreviousPeers().isEmpty();
            return changing || !committed || configuration.getCurrentPeers().isEmpty()
                    ? Optional.empty()
                    : Optional.of(votersOf(configuration.getCurrentPeers()));
        } catch (IOException closed) {
            return Optional.empty();
        }
    }

    /**
     * The newest configuration in the log. Followers learn the other voters' commit indexes from
     * the leader's heartbeats.
     */
    public GroupMembership membership() {
        try {
            RaftServer.Division division = server.getDivision(groupId);
            RaftConfiguration configuration = division.getRaftConf();
            if (configuration.getLogEntryIndex() < 0) {
                return GroupMembership.UNKNOWN;
            }
            Set<Integer> committedBy = new HashSet<>();
            for (CommitInfoProto commit : division.getCommitInfos()) {
                RaftPeerId peer = RaftPeerId.valueOf(commit.getServer().getId());
                if (configuration.getPeer(peer) != null
                        && commit.getCommitIndex() >= configuration.getLogEntryIndex()) {
                    committedBy.add(RaftNames.nodeId(peer));
                }
            }
            return new GroupMembership(
                    votersOf(configuration.getCurrentPeers()),
                    votersOf(configuration.getPreviousPeers()),
                    committedBy);
        } catch (IOException closed) {
            return GroupMembership.UNKNOWN;
        }
    }

    private List<Voter> votersOf(Collection<RaftPeer> members) {
        return new VoterSet(0, members.stream().map(peers::voter).toList()).voters();
    }

    /**
     * Replaces the voters by joint consensus, if their peer ids are still those of {@code
     * expected}. Only the leader can do this.
     *
     * @return completes on a Ratis thread once the change is committed; any failure other than
     *     {@link ChangeRefusedException} means that the outcome is unknown
     */
    public CompletableFuture<Void> changeVoters(List<Voter> expected, List<Voter> next) {
        SetConfigurationRequest request =
                new SetConfigurationRequest(
                        clientId,
                        server.getId(),
                        groupId,
                        nextCallId.getAndIncrement(),
                        SetConfigurationRequest.Arguments.newBuilder()
                                .setMode(SetConfigurationRequest.Mode.COMPARE_AND_SET)
                                .setServersInCurrentConf(peers(expected))
                                .setServersInNewConf(peers(next))
                                .build());
        try {
            return server.setConfigurationAsync(request)
                    .thenCompose(RatisGroup::completionOf)
                    .exceptionallyCompose(failure ->
                            CompletableFuture.failedFuture(classifyFailure(rootCause(failure))));
        } catch (IOException e) {
            return CompletableFuture.failedFuture(classifyFailure(e));
        }
    }

    /** Ratis can report a failure in the reply instead of failing the future. */
    private static CompletableFuture<Void> completionOf(RaftClientReply reply) {
        return reply.isSuccess()
                ? CompletableFuture.completedFuture(null)
                : CompletableFuture.failedFuture(reply.getException());
    }

    private static List<RaftPeer> peers(List<Voter> voters) {
        return voters.stream().map(RaftNames::peer).toList();
    }

    /**
     * Marks the failures that Ratis raises before it writes to the log, so their outcome is known.
     */
    private static Throwable classifyFailure(Throwable failure) {
        boolean nothingWritten =
                failure instanceof SetConfigurationException
                        || failure instanceof ReconfigurationInProgressException
                        || failure instanceof ReconfigurationTimeoutException;
        return nothingWritten
                ? new ChangeRefusedException(String.valueOf(failure.getMessage()), failure)
                : failure;
    }

    /** The voters were not changed. */
    public static final class ChangeRefusedException extends Exception {
        private static final long serialVersionUID = 1;

        ChangeRefusedException(String message, Throwable cause) {
            super(message, cause);
        }
    }

    /**
     * If this node leads, transfers the leadership to a voter that is up. Blocks for at most 2 s.
     */
    public void giveLeadershipAway() {
        try {
            transferLeadership(any -> true).get(2 * TRANSFER_MAX.toMillis(), TimeUnit.MILLISECONDS);
        } catch (ExecutionException | TimeoutException e) {
            LOG.info("Could not transfer leadership cause={}", e.toString());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /**
     * If this node leads, starts a transfer to a voter that is up and whose id is {@code eligible}.
     */
    public CompletableFuture<Void> transferLeadership(IntPredicate eligible) {
        try {
            if (info().isLeader()) {
                for (RaftPeer peer : server.getDivision(groupId).getRaftConf().getCurrentPeers()) {
                    RaftPeerId id = peer.getId();
                    if (!id.equals(server.getId())
                            && eligible.test(RaftNames.nodeId(id))
                            && isUp(info(), id)) {
                        return transferTo(id);
                    }
                }
            }
            return CompletableFuture.completedFuture(null);
        } catch (IOException e) {
            return CompletableFuture.failedFuture(e);
        }
    }

    private CompletableFuture<Void> transferTo(RaftPeerId successor) throws IOException {
        TransferLeadershipRequest request =
                new TransferLeadershipRequest(
                        clientId,
                        server.getId(),
                        groupId,
                        nextCallId.getAndIncrement(),
                        successor,
                        TRANSFER_MAX.toMillis());
        return server.transferLeadershipAsync(request)
                .thenAccept(reply ->
                        LOG.info(
                                "Transferred leadership to={} success={}",
                                successor,
                                reply.isSuccess()));
    }

    private DivisionInfo info() throws IOException {
        return server.getDivision(groupId).getInfo();
    }

    /**
     * The group as this node sees it.
     *
     * @param leaderId -1 if no leader is known
     */
    public record View(
            boolean alive, int leaderId, long term, long committedIndex, List<VoterView> voters) {
        public View {
            voters = List.copyOf(voters);
        }
    }

    /**
     * One voter as this node sees it.
     *
     * @param lag how far its commit index is behind this node's, or -1 if this node does not know
     */
    public record VoterView(Voter voter, long lag, boolean up) {}

    private static Throwable rootCause(Throwable failure) {
        Throwable cause = failure;
        while (cause.getCause() != null) {
            cause = cause.getCause();
        }
        return cause;
    }
}
