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
 * One Raft group of this node's server: a log of entries, its leader and its voters. Any thread.
 * Terms and indexes of Ratis come out of it only as facts about entries and leaders.
 */
public final class RatisGroup {

    private static final Logger LOG = LoggerFactory.getLogger(RatisGroup.class);

    /** A voter that has answered within this time is up. */
    private static final Duration UP = Duration.ofSeconds(2);

    private static final Duration TRANSFER_MAX = Duration.ofSeconds(1);

    private final RaftServer server;
    private final RaftPeers peers;
    private final RaftGroupId groupId;

    /**
     * Names this process' writes together with a growing number: a pair that is used twice would
     * get the first one's answer and write nothing.
     */
    private final ClientId clientId;

    private final AtomicLong nextCallId = new AtomicLong(1);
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
     * @param entry must not change any more
     * @return completes on a thread of Ratis once the entry was applied here; any failure means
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
     * Has the other voters apply what is committed: they hear of it with the next entry, or else
     * with the next heartbeat. Writes an entry without content.
     */
    public void announceCommitted() {
        // Whether it fails is all the same: the heartbeat comes.
        var unused = write(Message.EMPTY);
    }

    /** Called every {@link CommitWatch#INTERVAL}, by one thread. */
    void checkCommits() {
        try {
            commits.check(server.getDivision(groupId));
        } catch (IOException | IllegalStateException closed) {
            LOG.debug("Skipped a Raft group that is not open group={}", groupId, closed);
        }
    }

    /** {@link CommitWatch#stalledFor} */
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
            // The server would hand the request to a pool thread, and block this one meanwhile.
            return ((RaftClientAsynchronousProtocol) server.getDivision(groupId))
                    .submitClientRequestAsync(writeRequest(message));
        } catch (IOException | RuntimeException e) {
            return CompletableFuture.failedFuture(e);
        }
    }

    /** A reply may be a refusal in the form of a success. */
    private static CompletableFuture<AppliedEntry> entryOf(RaftClientReply reply) {
        return reply.isSuccess()
                ? CompletableFuture.completedFuture(EntryReply.fromMessage(reply.getMessage()))
                : CompletableFuture.failedFuture(reply.getException());
    }

    /** The term in which this node leads and has applied its first entry. */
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

    /**
     * Seconds that 99 of 100 fsyncs of its log on this node took at most, in the last minutes; 0 if
     * that is not known.
     */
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

    /** The server's state; {@link View#alive} false: the process must end. */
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
            long ahead = division.getRaftLog().getLastCommittedIndex();
            voters.add(
                    new VoterView(
                            peers.voter(peer),
                            self ? 0 : info.isLeader() ? Math.max(0, ahead - committed) : -1,
                            self || isUp(info, peer.getId())));
        }
        return voters;
    }

    /** Only a leader hears all voters, a follower only its leader. */
    private boolean isUp(DivisionInfo info, RaftPeerId peer) {
        return info.isLeader()
                ? silence(info, peer).compareTo(UP) < 0
                : peer.equals(info.getLeaderId());
    }

    /**
     * How long this leader has not heard a voter; zero within the election timeout, which spaces
     * the heartbeats of an idle group.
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
     * How long this node has not heard voters that should answer it: all others while it leads;
     * while nobody does, all since somebody did; none while it follows.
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
                                info.isLeader() ? silence(info, peer.getId()) : leaderless(info));
                    }
                }
            }
        } catch (IOException closed) {
            // It misses nobody.
        }
        return silences;
    }

    private static Duration leaderless(DivisionInfo info) {
        RoleInfoProto role = RoleInfos.of(info);
        return Duration.ofMillis(
                role.hasCandidateInfo()
                        ? role.getCandidateInfo().getLastLeaderElapsedTimeMs()
                        : role.getFollowerInfo().getLeaderInfo().getLastRpcElapsedTimeMs());
    }

    /**
     * The voters that the log has agreed on, by node id.
     *
     * @return empty while they are being changed, and on a node that was told of none yet
     */
    public Optional<List<Voter>> voters() {
        try {
            RaftServer.Division division = server.getDivision(groupId);
            RaftConfiguration known = division.getRaftConf();
            boolean committed =
                    known.getLogEntryIndex() <= division.getRaftLog().getLastCommittedIndex();
            boolean changing = !known.getPreviousPeers().isEmpty();
            return changing || !committed || known.getCurrentPeers().isEmpty()
                    ? Optional.empty()
                    : Optional.of(votersOf(known.getCurrentPeers()));
        } catch (IOException closed) {
            return Optional.empty();
        }
    }

    /** Followers learn the other voters' commit indexes from the leader's heartbeats. */
    public GroupMembership membership() {
        try {
            RaftServer.Division division = server.getDivision(groupId);
            RaftConfiguration known = division.getRaftConf();
            if (known.getLogEntryIndex() < 0) {
                return GroupMembership.UNKNOWN;
            }
            Set<Integer> committedBy = new HashSet<>();
            for (CommitInfoProto commit : division.getCommitInfos()) {
                RaftPeerId peer = RaftPeerId.valueOf(commit.getServer().getId());
                if (known.getPeer(peer) != null
                        && commit.getCommitIndex() >= known.getLogEntryIndex()) {
                    committedBy.add(RaftNames.nodeId(peer));
                }
            }
            return new GroupMembership(
                    votersOf(known.getCurrentPeers()),
                    votersOf(known.getPreviousPeers()),
                    committedBy);
        } catch (IOException closed) {
            return GroupMembership.UNKNOWN;
        }
    }

    private List<Voter> votersOf(Collection<RaftPeer> members) {
        return new VoterSet(0, members.stream().map(peers::voter).toList()).voters();
    }

    /**
     * Has the quorum made of other voters: a compare-and-set by their names, with joint consensus.
     * Only on the leader.
     *
     * @return completes on a thread of Ratis once it is committed; any failure means that the
     *     outcome is unknown, except for {@link ChangeRefusedException}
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
                    .thenCompose(RatisGroup::changed)
                    .exceptionallyCompose(
                            failure -> CompletableFuture.failedFuture(refusal(innermost(failure))));
        } catch (IOException e) {
            return CompletableFuture.failedFuture(refusal(e));
        }
    }

    /** A failure may also come in the form of a reply. */
    private static CompletableFuture<Void> changed(RaftClientReply reply) {
        return reply.isSuccess()
                ? CompletableFuture.completedFuture(null)
                : CompletableFuture.failedFuture(reply.getException());
    }

    private static List<RaftPeer> peers(List<Voter> voters) {
        return voters.stream().map(RaftNames::peer).toList();
    }

    /** Both kinds are thrown before anything is written to the log. */
    private static Throwable refusal(Throwable failure) {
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

    /** Gives leadership to another voter that is up, if this one has it. Blocking, at most 2 s. */
    public void giveLeadershipAway() {
        try {
            transferLeadership(any -> true).get(2 * TRANSFER_MAX.toMillis(), TimeUnit.MILLISECONDS);
        } catch (ExecutionException | TimeoutException e) {
            LOG.info("Could not transfer leadership cause={}", e.toString());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** The same without waiting, and only to a voter whose node id is {@code eligible}. */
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
                .thenAccept(
                        reply ->
                                LOG.info(
                                        "Transferred leadership to={} success={}",
                                        successor,
                                        reply.isSuccess()));
    }

    private DivisionInfo info() throws IOException {
        return server.getDivision(groupId).getInfo();
    }

    /**
     * The server as this node sees it.
     *
     * @param leaderId -1: none known
     */
    public record View(
            boolean alive, int leaderId, long term, long committedIndex, List<VoterView> voters) {
        public View {
            voters = List.copyOf(voters);
        }
    }

    /**
     * One voter.
     *
     * @param lag entries that it has not committed yet, -1: not known here
     */
    public record VoterView(Voter voter, long lag, boolean up) {}

    private static Throwable innermost(Throwable failure) {
        Throwable cause = failure;
        while (cause.getCause() != null) {
            cause = cause.getCause();
        }
        return cause;
    }
}
