package io.kq.broker.request.admin;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.kq.broker.request.Change;
import io.kq.broker.request.Operation;
import io.kq.broker.request.RequestContext;
import io.kq.broker.request.Resource;
import io.kq.broker.request.admin.LocalReplicas.LogDirectory;
import io.kq.metadata.MetadataQuorum;
import io.kq.metadata.decision.ClusterDecisions;
import io.kq.metadata.decision.MetadataOperation.UpgradeMetadata;
import io.kq.metadata.decision.MetadataOperation.UpgradeMetadata.Reader;
import io.kq.metadata.image.MetadataImage;
import io.kq.metadata.record.FeatureLevel;
import io.kq.runtime.Bugs;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Describes the quorum and this node's disks, and upgrades the metadata. Any thread; never blocks.
 */
public final class ClusterAdmin {

    private static final Logger LOG = LoggerFactory.getLogger(ClusterAdmin.class);

    /**
     * How long to wait for a quorum leader. An election takes less while a majority of the voters
     * is up.
     */
    private static final Duration ELECTION_TIMEOUT = Duration.ofSeconds(2);

    private static final Duration IDENTIFY_TIMEOUT = Duration.ofSeconds(2);

    private final AdminOperations.Host host;
    private final MetadataChanges changes;
    private final RemoteBrokers brokers;

    ClusterAdmin(AdminOperations.Host host, MetadataChanges changes, RemoteBrokers brokers) {
        this.host = host;
        this.changes = changes;
        this.brokers = brokers;
    }

    /**
     * Returns the quorum as its leader sees it. Fails if no leader is found within {@link
     * #ELECTION_TIMEOUT}.
     */
    public CompletableFuture<QuorumDescription> describeQuorum(RequestContext context) {
        context.require(Operation.DESCRIBE_CLUSTER);
        return changes.call(
                context,
                ELECTION_TIMEOUT,
                voter -> completedFuture(host.quorum().describe(voter)),
                new ControllerRequest.DescribeQuorum(),
                quorum -> image -> true);
    }

    /** The ids of the voters that this node knows. Like broker ids, they need no permission. */
    public Set<Integer> voterIds() {
        return host.quorum().describe().voters().stream()
                .map(QuorumDescription.Voter::id)
                .collect(Collectors.toSet());
    }

    /** This node's data directories. */
    public List<LogDirectory> describeLogDirectories(RequestContext context) {
        context.require(Operation.DESCRIBE_CLUSTER);
        return host.replicas().directories();
    }

    /**
     * Raises {@code metadata.version} to the highest level that every node can read. It needs no
     * request id, because a repetition changes nothing.
     */
    public CompletableFuture<MetadataUpgrade> upgradeMetadata(
            RequestContext context, boolean validateOnly) {
        context.require(Operation.ALTER_CLUSTER);
        return context.audited(
                new Change(
                        Operation.ALTER_CLUSTER,
                        List.of(Resource.CLUSTER),
                        () -> "upgrade " + FeatureLevel.METADATA,
                        validateOnly),
                () ->
                        changes.call(
                                context,
                                MetadataChanges.TIMEOUT,
                                voter -> upgrade(voter, validateOnly),
                                new ControllerRequest.Upgrade(validateOnly),
                                upgrade ->
                                        image ->
                                                validateOnly
                                                        || image.cluster().metadataVersion()
                                                                >= upgrade.after()));
    }

    private CompletableFuture<MetadataUpgrade> upgrade(MetadataQuorum voter, boolean validateOnly) {
        MetadataImage image = voter.image();
        return supportedVersions(image)
                .thenCompose(readers ->
                        (validateOnly
                                        ? completedFuture(ClusterDecisions.upgraded(readers, image))
                                        : raise(readers, voter))
                                .thenApply(after -> result(image, readers, after)));
    }

    private static CompletableFuture<Integer> raise(
            Map<Integer, Reader> readers, MetadataQuorum voter) {
        return voter.submit(Optional.empty(), new UpgradeMetadata(readers))
                .thenApply(version -> {
                    LOG.info("Upgraded metadata version={}", version);
                    return version;
                });
    }

    /**
     * Asks each node for the highest {@code metadata.version} that it can read. A node that does
     * not respond is missing from the result, which blocks the upgrade.
     */
    private CompletableFuture<Map<Integer, Reader>> supportedVersions(MetadataImage image) {
        Map<Integer, Reader> readers = new ConcurrentSkipListMap<>();
        List<CompletableFuture<Void>> calls = new ArrayList<>();
        for (int id : image.brokers().keySet()) {
            calls.add(
                    brokers.identify(id, IDENTIFY_TIMEOUT)
                            .thenAccept(reader -> readers.put(id, reader))
                            .exceptionally(Bugs.orSkip("Failed to ask a node")));
        }
        return Batches.all(calls).thenApply(done -> readers);
    }

    private static MetadataUpgrade result(
            MetadataImage image, Map<Integer, Reader> readers, int after) {
        List<MetadataUpgrade.NodeSupport> nodes = new ArrayList<>();
        readers.forEach((id, reader) ->
                nodes.add(
                        new MetadataUpgrade.NodeSupport(
                                id,
                                image.broker(id).orElseThrow().version(),
                                reader.versionMax())));
        return new MetadataUpgrade(image.cluster().metadataVersion(), after, nodes);
    }
}
