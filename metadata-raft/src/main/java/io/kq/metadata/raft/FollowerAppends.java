package io.kq.metadata.raft;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.reflect.Method;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftConfiguration;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.raftlog.LogProtoUtils;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.util.LifeCycle;
import org.apache.ratis.util.ProtoUtils;
import org.jspecify.annotations.Nullable;

/**
 * Passes incoming AppendEntries requests to Ratis, and works around the bugs of its follower code
 * (docs/internals/ratis.md). Any thread.
 */
final class FollowerAppends {

    // Ratis has no public way to set a configuration.
    private final Method getState = RatisMethods.find("RaftServerImpl", "getState");
    private final Method setRaftConf =
            RatisMethods.find("ServerState", "setRaftConf", RaftConfiguration.class);

    /**
     * One lock per group, which serializes its appends. Two streams can overlap after a reconnect
     * or an election. Ratis then fails the second append ("Already running a method"), and that
     * follower never stands for election again.
     */
    private final Map<RaftGroupId, Object> locks = new ConcurrentHashMap<>();

    private volatile @Nullable RaftServer server;

    private final LeaderWatch leaders;

    FollowerAppends(LeaderWatch leaders) {
        this.leaders = leaders;
    }

    /** Must be called before the server starts. */
    void attach(RaftServer built) {
        server = built;
    }

    /**
     * Passes a request to Ratis, corrected where necessary.
     *
     * @param ratis Ratis' handler, which returns once the entries are in the log, synced or not
     */
    void append(AppendEntriesRequestProto received, Consumer<AppendEntriesRequestProto> ratis) {
        Optional<RaftServer.Division> found = division(received.getServerRequest());
        if (found.isEmpty()) {
            // Ratis responds with the error.
            ratis.accept(received);
            return;
        }
        RaftServer.Division group = found.get();
        AppendEntriesRequestProto request =
                withoutEarlyElections(withVerifiedCommit(received), group);
        if (request.getEntriesCount() == 0 || !hasStarted(group)) {
            ratis.accept(request);
            return;
        }
        synchronized (locks.computeIfAbsent(group.getMemberId().getGroupId(), id -> new Object())) {
            SortedSet<Long> configurations = new TreeSet<>();
            configurations.add(group.getRaftConf().getLogEntryIndex());
            for (LogEntryProto entry : request.getEntriesList()) {
                if (entry.hasConfigurationEntry()) {
                    configurations.add(entry.getIndex());
                }
            }
            ratis.accept(request);
            configurations.forEach(index -> restoreConfiguration(group, index));
        }
    }

    boolean isFromStalledVoter(RaftRpcRequestProto header) {
        RaftPeerId sender = RaftPeerId.valueOf(header.getRequestorId());
        return division(header)
                        .filter(group -> group.getRaftConf().getPeer(sender) != null)
                        .isPresent()
                && leaders.isStalled(sender);
    }

    /**
     * Reports that a stream of appends has ended, which may mean that the leader has died. The
     * header and term are those of its last request.
     */
    void onStreamEnded(RaftRpcRequestProto header, long leaderTerm) {
        RaftPeerId sender = RaftPeerId.valueOf(header.getRequestorId());
        division(header).ifPresent(group -> leaders.onStreamEnded(group, sender, leaderTerm));
    }

    /**
     * Caps the commit index of a request that has no previous entry at the request's last entry,
     * because such a request proves nothing about other entries of the follower's log. Ratis would
     * otherwise commit one more entry, even one from a deposed leader, and then reject the entry
     * that has to replace it.
     */
    private static AppendEntriesRequestProto withVerifiedCommit(AppendEntriesRequestProto request) {
        int count = request.getEntriesCount();
        long last =
                count == 0 ? RaftLog.INVALID_LOG_INDEX : request.getEntries(count - 1).getIndex();
        return request.hasPreviousLog() || request.getLeaderCommit() <= last
                ? request
                : request.toBuilder().setLeaderCommit(last).build();
    }

    /**
     * Marks a request to a joining follower as initializing until its log names it as a voter.
     * Ratis starts a joining follower's election timer when the leader says that it has caught up,
     * which can be before its log names it as a voter. If the timer then fires, Ratis takes the
     * follower for a removed voter and closes its group for good.
     */
    private static AppendEntriesRequestProto withoutEarlyElections(
            AppendEntriesRequestProto request, RaftServer.Division group) {
        boolean joining = group.getInfo().getLifeCycleState() == LifeCycle.State.STARTING;
        if (!joining || group.getRaftConf().getPeer(group.getId()) != null) {
            return request;
        }
        boolean named =
                request.getEntriesList().stream()
                        .filter(LogEntryProto::hasConfigurationEntry)
                        .map(LogProtoUtils::toRaftConfiguration)
                        .anyMatch(voters -> voters.getPeer(group.getId()) != null);
        return named ? request : request.toBuilder().setInitializing(true).build();
    }

    /**
     * Whether the group of this request has opened its log. Ratis checks that before an append but
     * not before a snapshot, which would start the election timer too early as well.
     */
    boolean hasStarted(RaftRpcRequestProto request) {
        return division(request).filter(FollowerAppends::hasStarted).isPresent();
    }

    private static boolean hasStarted(RaftServer.Division group) {
        return group.getInfo().getCurrentRole() != null;
    }

    private Optional<RaftServer.Division> division(RaftRpcRequestProto request) {
        try {
            RaftGroupId id = ProtoUtils.toRaftGroupId(request.getRaftGroupId());
            return Optional.of(Objects.requireNonNull(server).getDivision(id));
        } catch (IOException | IllegalArgumentException unknownGroup) {
            return Optional.empty();
        }
    }

    /**
     * Makes the configuration entry at {@code index} the current one if it is newer, as Raft
     * requires. Ratis forgets the configurations of an append that truncates the log, and those
     * after an append that it receives twice. The voter would then refuse its vote to a new voter.
     */
    private void restoreConfiguration(RaftServer.Division group, long index) {
        if (index <= group.getRaftConf().getLogEntryIndex()) {
            return;
        }
        try {
            LogEntryProto entry = group.getRaftLog().get(index);
            if (entry != null && entry.hasConfigurationEntry()) {
                synchronized (group) {
                    RatisMethods.call(
                            setRaftConf,
                            RatisMethods.call(getState, group),
                            LogProtoUtils.toRaftConfiguration(entry));
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (IllegalStateException e) {
            // A stopping group closes its log, and reads its configuration again at the next start.
            if (group.getInfo().isAlive()) {
                throw e;
            }
        }
    }
}
