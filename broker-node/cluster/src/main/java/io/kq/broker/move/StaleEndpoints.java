package io.kq.broker.move;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.kq.broker.config.HostPort;
import io.kq.broker.config.StartRefusedException;
import io.kq.metadata.controller.BrokerSessions.BrokerProbe;
import io.kq.metadata.controller.ReplicaProbe;
import io.kq.metadata.decision.ReplicaReport;
import io.kq.metadata.image.BrokerImage;
import io.kq.metadata.image.MetadataImage;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.TopicIdPartition;
import io.kq.runtime.io.DurableFile;
import java.io.IOException;
import java.io.Reader;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;

/**
 * Which broker registrations in the metadata are from before a move. Their endpoints must not be
 * dialled: if this node's disk is a copy, the original cluster is there. Kept in a file that exists
 * only after a move, because a restart replays those registrations. Any thread.
 */
public final class StaleEndpoints {

    private static final String FILE = "moved-voters.properties";
    private static final String CLUSTER_ID = "cluster.id";
    private static final String FIRST_EPOCH = "first.broker.epoch.";

    /** No registration from the new address has been seen yet. */
    private static final long PENDING = Long.MAX_VALUE;

    private final Path file;
    private final String clusterId;

    /** By node id, the first broker epoch at the new address. Replaced under the lock. */
    private volatile Map<Integer, Long> firstEpochs;

    private StaleEndpoints(Path file, String clusterId, Map<Integer, Long> firstEpochs) {
        this.file = file;
        this.clusterId = clusterId;
        this.firstEpochs = Map.copyOf(firstEpochs);
    }

    /**
     * Reads the file in a data directory. Ignores one of another cluster, which a restore leaves.
     *
     * @throws StartRefusedException it cannot be read
     */
    public static StaleEndpoints open(Path directory, String clusterId) {
        Path file = directory.resolve(FILE);
        try {
            return new StaleEndpoints(
                    file, clusterId, Files.exists(file) ? read(file, clusterId) : Map.of());
        } catch (IOException | IllegalArgumentException e) {
            throw StartRefusedException.failed(
                    "IDENTITY_DAMAGED",
                    file + " cannot be read: " + e.getMessage(),
                    "restore the file; it can be deleted if no cluster runs at the old addresses"
                            + " and every voter has run at its new one");
        }
    }

    private static Map<Integer, Long> read(Path file, String clusterId) throws IOException {
        Properties lines = new Properties();
        try (Reader reader = Files.newBufferedReader(file, UTF_8)) {
            lines.load(reader);
        }
        Map<Integer, Long> epochs = new TreeMap<>();
        for (String key : lines.stringPropertyNames()) {
            if (key.startsWith(FIRST_EPOCH) && clusterId.equals(lines.getProperty(CLUSTER_ID))) {
                epochs.put(
                        Integer.parseInt(key.substring(FIRST_EPOCH.length())),
                        Long.parseLong(lines.getProperty(key)));
            }
        }
        return epochs;
    }

    /** The node port that a broker registered; empty if there is none or it is stale. */
    public Optional<HostPort> nodeAddress(MetadataImage image, int nodeId) {
        return image.broker(nodeId)
                .filter(broker -> !isStale(broker))
                .flatMap(broker -> broker.endpoint(BrokerImage.NODE_LISTENER))
                .map(endpoint -> new HostPort(endpoint.host(), endpoint.port()));
    }

    /** The same probe, except that nothing responds at a stale endpoint. */
    public BrokerProbe guard(BrokerProbe probe) {
        return broker ->
                isStale(broker)
                        ? CompletableFuture.completedFuture(BrokerProbe.Answer.SILENT)
                        : probe.probe(broker);
    }

    /** The same probe, except that it fails for a stale endpoint. */
    public ReplicaProbe guardReplicas(ReplicaProbe probe) {
        return new ReplicaProbe() {
            @Override
            public CompletableFuture<List<Optional<ReplicaReport>>> describe(
                    BrokerImage broker, List<TopicIdPartition> replicas) {
                return isStale(broker)
                        ? CompletableFuture.failedFuture(
                                new RejectedException(
                                        ErrorCode.UNREACHABLE,
                                        "node "
                                                + broker.id()
                                                + " has not registered since it moved"))
                        : probe.describe(broker, replicas);
            }

            @Override
            public void delete(BrokerImage broker, List<Deletion> deletions) {
                if (!isStale(broker)) {
                    probe.delete(broker, deletions);
                }
            }
        };
    }

    private boolean isStale(BrokerImage broker) {
        return broker.brokerEpoch() < firstEpochs.getOrDefault(broker.id(), Long.MIN_VALUE);
    }

    boolean isPending(int nodeId) {
        return firstEpochs.getOrDefault(nodeId, 0L) == PENDING;
    }

    /** All registrations of these nodes are stale until {@link #registered}. Blocking. */
    synchronized void add(Collection<Integer> nodeIds) {
        Map<Integer, Long> next = new TreeMap<>(firstEpochs);
        nodeIds.forEach(id -> next.put(id, PENDING));
        write(next);
    }

    /** This registration is by the process at the new address. Blocking. */
    synchronized void registered(BrokerImage broker) {
        Map<Integer, Long> next = new TreeMap<>(firstEpochs);
        next.put(broker.id(), broker.brokerEpoch());
        write(next);
    }

    /**
     * Ends the wait for nodes that were removed as voters before they were seen at a new address.
     * Blocking.
     *
     * @param image the current metadata
     */
    synchronized void settleAllBut(Collection<Integer> voters, MetadataImage image) {
        Map<Integer, Long> next = new TreeMap<>(firstEpochs);
        for (int id : firstEpochs.keySet()) {
            if (isPending(id) && !voters.contains(id)) {
                // An unfenced broker has its session with this quorum, so its endpoints are
                // current.
                image.broker(id)
                        .ifPresentOrElse(
                                broker ->
                                        next.put(
                                                id,
                                                broker.brokerEpoch() + (broker.fenced() ? 1 : 0)),
                                () -> next.remove(id));
            }
        }
        if (!next.equals(firstEpochs)) {
            write(next);
        }
    }

    private void write(Map<Integer, Long> next) {
        StringBuilder text =
                new StringBuilder("# Voters that changed their address. Written by kq.\n");
        text.append(CLUSTER_ID).append('=').append(clusterId).append('\n');
        next.forEach((id, epoch) ->
                text.append(FIRST_EPOCH).append(id).append('=').append(epoch).append('\n'));
        try {
            DurableFile.replace(file, text.toString().getBytes(UTF_8));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        firstEpochs = Map.copyOf(next);
    }
}
