package io.kq.mirror.local;

import io.kq.broker.access.AccessConfig;
import io.kq.broker.config.MirrorKeys;
import io.kq.broker.config.NodeKeys;
import io.kq.broker.config.ShareGroupKeys;
import io.kq.broker.request.RequestContext;
import io.kq.broker.request.admin.ConfigEdit;
import io.kq.broker.request.admin.ConfigResource;
import io.kq.broker.request.schema.LazyRegistry;
import io.kq.metadata.MetadataQuorum;
import io.kq.metadata.decision.MetadataOperation;
import io.kq.metadata.decision.MetadataOperation.DeleteTopic;
import io.kq.metadata.decision.TopicDefaults;
import io.kq.metadata.image.MetadataImage;
import io.kq.metadata.image.TopicImage;
import io.kq.mirror.source.AccessSettings;
import io.kq.mirror.source.RemoteCluster;
import io.kq.mirror.source.Source;
import io.kq.mirror.work.Cancellation;
import io.kq.protocol.config.TopicConfig;
import io.kq.runtime.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CancellationException;
import java.util.concurrent.Future;
import java.util.function.Function;

/** Reaches the cluster through this node's request layer. */
public record NodeCluster(
        LocalController controller, LazyRegistry schemas, Cancellation cancellation)
        implements LocalCluster {
    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    @Override
    public MetadataImage image() {
        return controller.image();
    }

    @Override
    public <R> R submit(MetadataOperation<R> operation) {
        cancellation.check();
        MetadataQuorum quorum = controller.quorum().get().orElseThrow(CancellationException::new);
        R reply = cancellation.await(quorum.submit(Optional.empty(), operation));
        awaitImage();
        return reply;
    }

    private void awaitImage() {
        long index =
                controller.quorum().get().orElseThrow(CancellationException::new).image().index();
        while (image().index() < index) {
            pause(Duration.ofMillis(1));
        }
    }

    @Override
    public void alterConfigs(ConfigResource resource, List<ConfigEdit> edits) {
        call(context ->
                controller
                        .requests()
                        .admin()
                        .configs()
                        .alter(context, newRequestId(), resource, edits, false));
        awaitImage();
    }

    @Override
    public void deleteTopic(TopicImage topic) {
        DeleteTopic deletion = new DeleteTopic(topic.name(), Optional.of(topic.id()), false);
        call(context ->
                controller.requests().admin().topics().delete(context, newRequestId(), deletion));
    }

    @Override
    public LocalGroups groups() {
        return new NodeGroups(this, controller.requests().groups());
    }

    @Override
    public LocalRegistry registry() {
        return new NodeRegistry(this, schemas.get());
    }

    @Override
    public boolean enforcesAcls() {
        return controller.requests().security().acls().isEnforced();
    }

    @Override
    public AccessSettings accessSettings() {
        AccessConfig access = AccessConfig.of(controller.settings().started());
        return new AccessSettings(
                Optional.of(access.allowsIfNoAcl()),
                Optional.of(access.superUsers()),
                Optional.of(access.groupsApply(image().cluster())),
                Optional.of(access.rangesApply(image().cluster())));
    }

    @Override
    public Map<TopicConfig, String> topicDefaults() {
        return controller.topicSettings().get().defaults();
    }

    @Override
    public long retentionHoldMillis() {
        return ShareGroupKeys.retentionHoldMillis(controller.settings().now(), image());
    }

    @Override
    public int defaultReplicationFactor() {
        return new TopicDefaults(
                        1, controller.settings().now().get(NodeKeys.DEFAULT_REPLICATION_FACTOR))
                .replicationFactor(image().replicaHosts().size());
    }

    @Override
    public boolean hasObjectStore() {
        return controller.hasObjectStore();
    }

    @Override
    public Duration syncInterval() {
        return controller.settings().started().get(MirrorKeys.SYNC_INTERVAL);
    }

    @Override
    public RemoteCluster openSource(String mirror) {
        return new Source(
                MirrorKeys.directory(controller.settings().started()), mirror, cancellation);
    }

    @Override
    public UUID newRequestId() {
        return controller.requests().admin().changes().newRequestId();
    }

    @Override
    public Clock clock() {
        return controller.clock();
    }

    @Override
    public void pause(Duration time) {
        cancellation.pause(time);
    }

    <T> T call(Function<RequestContext, Future<T>> request) {
        cancellation.check();
        return cancellation.await(
                request.apply(RequestContext.internal("mirror", clock()).withTimeout(TIMEOUT)));
    }
}
