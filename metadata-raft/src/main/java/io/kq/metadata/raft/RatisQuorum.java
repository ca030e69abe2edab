package io.kq.metadata.raft;

import io.kq.metadata.codec.BatchCodec;
import io.kq.metadata.image.MetadataImage;
import io.kq.metadata.record.AppliedEntry;
import io.kq.metadata.record.MetadataBatch;
import io.kq.metadata.record.VoterSet.Voter;
import io.kq.runtime.Clock;
import io.kq.runtime.FaultHandler;
import io.kq.runtime.Threads;
import io.kq.runtime.work.WorkAge;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.IntFunction;
import java.util.function.IntPredicate;
import org.apache.ratis.conf.Parameters;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.grpc.GrpcConfigKeys;
import org.apache.ratis.metrics.MetricRegistries;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.GroupManagementRequest;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.protocol.RaftGroup;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.util.ExitUtils;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The Ratis server of one voter. It hosts the metadata group and the coordination shards, which
 * share its port and connections.
 *
 * <p>{@code start} recovers the Raft directory and installs the workarounds that
 * docs/internals/ratis.md lists. Background threads then adapt election timeouts, watch for stalled
 * commits, and reconnect to silent voters. Any thread may call this class.
 */
public final class RatisQuorum implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(RatisQuorum.class);

    static {
        // Without a registered reporter, Ratis creates a JMX bean for each metric at startup.
        MetricRegistries.global().addReporterRegistration(meters -> {}, meters -> {});
    }

    private final RaftServer server;
    private final Path directory;
    private final RaftPeers peers;
    private final ElectionTimeouts timeouts;

    /** Starts an election at once when a leader's process is gone. */
    private final LeaderWatch leaders;

    /** The state machine of each Raft group. */
    private final RatisMachines machines;

    private final String clusterId;
    private final ClientId clientId;
    private final RatisGroup metadata;
    private final Map<Integer, RatisShard> shards = new ConcurrentHashMap<>();

    /**
     * Writes the empty entries that announce a commit. An append completes on the thread that
     * applies entries, and a write from there could deadlock: it takes the server's lock, whose
     * holder may be waiting for that thread. The queue stays short, because the controller writes
     * one batch at a time.
     */
    private final ExecutorService announcements = Threads.bounded("kq-announce", 1, 1_000);

    /**
     * After this much silence in all groups, the connection to a voter is reopened. Ratis would
     * keep a connection to a vanished machine until TCP gives up, after about 15 minutes, and until
     * then the same voter at a new address would get no requests.
     */
    private static final Duration SILENCE_MAX = Duration.ofSeconds(5);

    private static final Duration CERTIFICATE_CHECK = Duration.ofSeconds(1);

    private final ScheduledExecutorService connectionExecutor = Threads.scheduler("kq-raft-calls");

    /** Separate from {@link #connectionExecutor}, which can wait for seconds. */
    private final ScheduledExecutorService electionExecutor =
            Threads.scheduler("kq-raft-elections");

    /** Separate from {@link #electionExecutor}, which must not wait for a group's lock. */
    private final ScheduledExecutorService commitExecutor = Threads.scheduler("kq-raft-commits");

    /** When {@link #reconnectSilentVoters} last ran its check. Only its thread uses it. */
    private long silenceCheckedNanos = Clock.system().nanoTime();

    /** Once set, no further shard is opened. Guarded by this. */
    private boolean closing;

    /** The most that startup writes before Ratis checks the free space. */
    private static final long START_BYTES_MAX = 1 << 20;

    private RatisQuorum(
            RaftServer server,
            Path directory,
            RatisMachines machines,
            ElectionTimeouts timeouts,
            LeaderWatch leaders,
            String clusterId,
            ClientId clientId) {
        this.server = server;
        this.directory = directory;
        this.peers = new RaftPeers(server);
        this.timeouts = timeouts;
        this.leaders = leaders;
        this.machines = machines;
        this.clusterId = clusterId;
        this.clientId = clientId;
        this.metadata = new RatisGroup(server, peers, RaftNames.groupId(clusterId), clientId);
    }

    /** Reconnects to the silent voters. Closing a connection can block for seconds. */
    private void reconnectSilentVoters() {
        // Reconnecting cancels pending vote requests, so wait for election rounds that have backed
        // off.
        long now = Clock.system().nanoTime();
        if (now - silenceCheckedNanos < timeouts.backedOffRound().multipliedBy(2).toNanos()) {
            return;
        }
        silenceCheckedNanos = now;
        Map<RaftPeerId, Duration> silences = new HashMap<>(metadata.silences());
        for (RatisShard shard : shards.values()) {
            shard.group()
                    .silences()
                    .forEach((peer, silence) ->
                            silences.merge(peer, silence, (a, b) -> a.compareTo(b) < 0 ? a : b));
        }
        silences.values().removeIf(silence -> silence.compareTo(SILENCE_MAX) < 0);
        silences.forEach((peer, silence) -> peers.redial(peer, "it was silent for " + silence));
    }

    private void checkCertificates(RaftPortTls tls) {
        tls.closeUntrusted();
        if (tls.takeRenewal()) {
            LOG.info("Reconnecting to the other voters with the new certificate");
            peers.redialAll("this node has a new certificate");
        }
    }

    private void checkCommits() {
        metadata.checkCommits();
        shards.values().forEach(shard -> shard.group().checkCommits());
    }

    private void startBackgroundTasks(RaftConfig config, Optional<RaftPortTls> tls) {
        schedulePeriodic(commitExecutor, CommitWatch.INTERVAL, this::checkCommits);
        schedulePeriodic(
                electionExecutor, config.electionTimeoutMin(), () -> timeouts.adapt(server));
        schedulePeriodic(connectionExecutor, SILENCE_MAX, this::reconnectSilentVoters);
        tls.ifPresent(port ->
                schedulePeriodic(
                        connectionExecutor, CERTIFICATE_CHECK, () -> checkCertificates(port)));
    }

    private static void schedulePeriodic(
            ScheduledExecutorService thread, Duration interval, Runnable task) {
        long millis = interval.toMillis();
        var _ = thread.scheduleWithFixedDelay(task, millis, millis, TimeUnit.MILLISECONDS);
    }

    /**
     * This voter's identity, and the current addresses of the voters.
     *
     * @param addresses override the addresses in the Raft logs
     */
    public record Member(String clusterId, int nodeId, UUID directoryId, List<Voter> addresses) {
        public Member {
            addresses = List.copyOf(addresses);
        }
    }

    /** Starts a server with the voter addresses in {@code config}. */
    public static RatisQuorum start(
            String clusterId,
            int nodeId,
            UUID directoryId,
            RaftConfig config,
            RaftEvents events,
            IntFunction<ShardEvents> shardEvents,
            FaultHandler faults)
            throws IOException {
        Member member = new Member(clusterId, nodeId, directoryId, config.voters());
        return start(member, config, events, shardEvents, faults);
    }

    /**
     * Loads the snapshots and logs, and starts the server. Blocks, but does not wait for a leader.
     * Events may arrive before this returns.
     *
     * @param shardEvents supplies the listener of a shard by its number; called once for each shard
     *     that is on disk or is opened later
     * @throws IOException if the directory is corrupt, its disk is full, or the port is in use
     */
    public static RatisQuorum start(
            Member member,
            RaftConfig config,
            RaftEvents events,
            IntFunction<ShardEvents> shardEvents,
            FaultHandler faults)
            throws IOException {
        String clusterId = member.clusterId();
        disableRatisSystemExit();
        requireSpace(config.directory());
        RaftLogBudget budget = RaftRecovery.recover(config);
        EmptyShards.hide(config.directory(), RaftNames.groupId(clusterId));
        ClientId clientId = ClientId.randomId();
        RatisMachines machines =
                new RatisMachines(clusterId, clientId, events, shardEvents, budget, faults);
        Parameters parameters = new Parameters();
        RaftPeerId self = RaftNames.peerId(member.nodeId(), member.directoryId());
        Optional<RaftPortTls> tls = config.tls().map(RaftPortTls::new);
        ElectionTimeouts timeouts = new ElectionTimeouts(config, Clock.system());
        LeaderWatch leaders = new LeaderWatch(config.electionTimeoutMin(), timeouts);
        FollowerAppends appends = new FollowerAppends(leaders);
        GrpcConfigKeys.Server.setServicesCustomizer(
                parameters,
                new VoteSync(
                        config.directory(),
                        new RaftPortGuard(self, tls, appends, timeouts::onVoteRequest)));
        tls.ifPresent(port -> GrpcConfigKeys.TLS.setConf(parameters, port.forRatis()));
        RaftProperties properties = RaftSettings.of(config, budget);
        RaftServer server =
                RaftServer.newBuilder()
                        .setServerId(self)
                        .setGroup(RaftNames.group(clusterId, config))
                        .setStateMachineRegistry(
                                RaftSettings.withStepDownWait(machines::of, properties, config))
                        .setProperties(properties)
                        .setParameters(parameters)
                        // The builder's default would wipe the directory.
                        .setOption(RaftStorage.StartupOption.RECOVER)
                        .build();
        RaftSettings.appendTimeout(server.getProperties());
        appends.attach(server);
        RatisQuorum quorum =
                new RatisQuorum(
                        server,
                        config.directory(),
                        machines,
                        timeouts,
                        leaders,
                        clusterId,
                        clientId);
        leaders.attach(quorum.peers);
        SharedConnection.attach(server);
        try {
            // This must precede the first connection: in a cluster whose disks were copied from
            // another, the logs have the original cluster's addresses.
            quorum.peers.locate(member.addresses());
            server.start();
        } catch (ExitUtils.ExitException portTaken) {
            quorum.stop(RatisStateMachine.Stopping.ABRUPTLY);
            throw new IOException(
                    "cannot listen on " + config.bindHost() + ":" + config.bindPort(), portTaken);
        } catch (IOException | RuntimeException e) {
            quorum.stop(RatisStateMachine.Stopping.ABRUPTLY);
            throw new IOException(
                    "cannot read the metadata in "
                            + config.directory()
                            + ": "
                            + rootCause(e).getMessage(),
                    e);
        }
        quorum.startBackgroundTasks(config, tls);
        return quorum;
    }

    /**
     * Checks the free space first, because Ratis would report a full disk as a corrupt directory.
     */
    private static void requireSpace(Path directory) throws IOException {
        Files.createDirectories(directory);
        long free = Files.getFileStore(directory).getUsableSpace();
        long required = RaftSettings.FREE_SPACE_MIN.getSize() + START_BYTES_MAX;
        if (free < required) {
            throw new IOException(
                    "no space left for the metadata log: "
                            + free
                            + " bytes are free, "
                            + required
                            + " are required");
        }
    }

    private static Throwable rootCause(Throwable failure) {
        Throwable cause = failure;
        while (cause.getCause() != null) {
            cause = cause.getCause();
        }
        return cause;
    }

    /**
     * Makes Ratis throw instead of calling System.exit if the port is in use. Disabling the exit
     * also installs Ratis' own default handler of uncaught exceptions, so the previous handler is
     * restored.
     */
    private static synchronized void disableRatisSystemExit() {
        Thread.UncaughtExceptionHandler previousHandler =
                Thread.getDefaultUncaughtExceptionHandler();
        ExitUtils.disableSystemExit();
        Thread.setDefaultUncaughtExceptionHandler(previousHandler);
    }

    /** Dials these voters at these addresses from here on, in all groups. Does not block. */
    public void locate(List<Voter> voters) {
        try {
            connectionExecutor.execute(() -> peers.locate(voters));
        } catch (RejectedExecutionException closed) {
            LOG.debug("Ignored voter addresses, the server is closed");
        }
    }

    /** How many times longer than configured a metadata election may take now; usually 1. */
    public int electionBackoff() {
        return timeouts.factor(RaftNames.groupId(clusterId));
    }

    /** Whether metadata elections have failed although a majority of the voters is running. */
    public boolean isSlow() {
        return electionBackoff() > ElectionBackoff.FACTOR_UNHEARD;
    }

    /**
     * Among the groups that this node leads, returns the one that has waited longest to apply an
     * entry, with that time. Empty if none is waiting.
     */
    public Optional<WorkAge> oldestCommit() {
        List<WorkAge> ages = new ArrayList<>();
        metadata.stalledFor().ifPresent(age -> ages.add(new WorkAge("metadata", age)));
        shards.forEach((number, shard) ->
                shard.group()
                        .stalledFor()
                        .ifPresent(age -> ages.add(new WorkAge("shard " + number, age))));
        return ages.stream().reduce(WorkAge::older);
    }

    /**
     * Rejects the requests of the voters with these node ids, and replaces them as leaders. A voter
     * whose disk hangs may be unable to transfer a leadership, yet go on sending heartbeats.
     */
    public void rejectStalledVoters(IntPredicate stalled) {
        leaders.setStalled(stalled);
    }

    /**
     * Starts to transfer the leadership of every shard that this node leads to one of these voters.
     */
    public void transferShards(Set<Integer> successors) {
        for (RatisShard shard : shards.values()) {
            var _ = shard.group().transferLeadership(successors::contains);
        }
    }

    /** The metadata image with all entries that this node has applied. */
    public MetadataImage image() {
        return machines.metadata().image();
    }

    /** The Raft group of the cluster metadata. */
    public RatisGroup metadata() {
        return metadata;
    }

    /**
     * Appends a batch of metadata as one entry.
     *
     * @return as {@link RatisGroup#append}
     */
    public CompletableFuture<AppliedEntry> append(MetadataBatch batch) {
        CompletableFuture<AppliedEntry> applied = metadata.append(BatchCodec.encode(batch));
        // Brokers read the metadata from any voter, so followers must apply the batch promptly.
        var _ = applied.thenRunAsync(metadata::announceCommitted, announcements);
        return applied;
    }

    /**
     * Opens a coordination shard on this node, unless it is open already. Blocking.
     *
     * @param voters the shard's initial voters; empty if its leader will add this node
     * @throws IOException if the shard's directory cannot be written
     * @throws RejectedExecutionException if this server is closing
     */
    public synchronized RatisShard openShard(int shard, List<Voter> voters) throws IOException {
        if (closing) {
            throw new RejectedExecutionException("the quorum is being closed");
        }
        RaftGroupId id = RaftNames.shardId(clusterId, shard);
        RatisShard opened = shard(shard);
        for (RaftGroupId known : server.getGroupIds()) {
            if (known.equals(id)) {
                return opened;
            }
        }
        RaftGroup group = RaftGroup.valueOf(id, voters.stream().map(RaftNames::peer).toList());
        EmptyShards.reveal(directory, id);
        // Formatting would erase a vote.
        boolean format = false;
        RaftClientReply reply =
                server.groupManagement(
                        GroupManagementRequest.newAdd(
                                clientId, server.getId(), shard, group, format));
        if (!reply.isSuccess()) {
            throw new IOException("shard " + shard + " cannot be opened", reply.getException());
        }
        return opened;
    }

    private RatisShard shard(int shard) {
        return shards.computeIfAbsent(
                shard,
                number ->
                        new RatisShard(
                                new RatisGroup(
                                        server,
                                        peers,
                                        RaftNames.shardId(clusterId, number),
                                        clientId),
                                machines.shard(number)));
    }

    /** Transfers this node's leaderships to voters that are up, then takes snapshots and stops. */
    @Override
    public void close() {
        shards.values().forEach(shard -> shard.group().giveLeadershipAway());
        metadata.giveLeadershipAway();
        stop(RatisStateMachine.Stopping.CLEANLY);
    }

    /** Stops without leadership transfers or snapshots, for tests that simulate a crash. */
    public void abandon() {
        stop(RatisStateMachine.Stopping.ABRUPTLY);
    }

    private void stop(RatisStateMachine.Stopping how) {
        synchronized (this) {
            // Ratis would log a stack trace of a shard that is opened while its server closes.
            closing = true;
        }
        machines.stopping(how);
        announcements.shutdownNow();
        connectionExecutor.shutdownNow();
        electionExecutor.shutdownNow();
        commitExecutor.shutdown();
        leaders.close();
        try {
            server.close();
        } catch (IOException e) {
            LOG.warn("Could not close the metadata log cleanly cause={}", e.toString());
        }
    }
}
