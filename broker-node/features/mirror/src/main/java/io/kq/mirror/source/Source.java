package io.kq.mirror.source;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.kq.client.ClientProperties;
import io.kq.client.KqAdmin;
import io.kq.metadata.record.Capability;
import io.kq.mirror.work.Cancellation;
import io.kq.protocol.RejectedException;
import io.kq.protocol.TopicPartition;
import io.kq.protocol.backup.ClusterBackup;
import io.kq.schema.copy.HttpTransport;
import io.kq.schema.copy.RegistryTransport;
import io.kq.schema.copy.SourceRegistry;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * The clients of one mirror's source. They are opened on first use, and again after the file has
 * changed.
 */
public final class Source implements RemoteCluster {

    private static final String COPY_USERS = "kq.copy.users";

    private final Path directory;
    private final String mirror;
    private final Cancellation cancellation;
    private @Nullable SourceFile file;
    private @Nullable SourceConnection connection;
    private @Nullable KafkaSourceAdmin admin;

    /** The live brokers, as of the last metadata. */
    private List<SourceCluster.Broker> brokers = List.of();

    private @Nullable KqAdmin kqAdmin;
    private @Nullable RegistryTransport registry;

    public Source(Path directory, String mirror, Cancellation cancellation) {
        this.directory = directory;
        this.mirror = mirror;
        this.cancellation = cancellation;
    }

    @Override
    public SourceFile reload() {
        SourceFile now = SourceFile.read(directory, mirror);
        if (!now.equals(file)) {
            close();
            file = now;
        }
        return now;
    }

    @Override
    public SourceFile file() {
        return file == null ? reload() : file;
    }

    public SourceConnection connection() {
        if (connection == null) {
            connection = new SourceConnection(file(), cancellation);
        }
        return connection;
    }

    @Override
    public SourceAdmin admin() {
        return kafkaAdmin();
    }

    private KafkaSourceAdmin kafkaAdmin() {
        if (admin == null) {
            admin =
                    new KafkaSourceAdmin(
                            brokers.isEmpty() ? file() : file().at(brokers), cancellation);
        }
        return admin;
    }

    @Override
    public SourceCluster cluster() {
        SourceCluster cluster = connection().cluster();
        List<SourceCluster.Broker> live = connection().liveBrokers();
        if (admin != null && !live.containsAll(brokers)) {
            // It would keep asking a fenced broker, whose ACLs, configs and offsets are stale.
            admin.close();
            admin = null;
        }
        brokers = live;
        return cluster;
    }

    @Override
    public SourceCluster cluster(Collection<String> topics) {
        return connection().cluster(topics);
    }

    @Override
    public Map<TopicPartition, Long> endOffsets(
            SourceCluster cluster, Collection<TopicPartition> partitions) {
        return connection().endOffsets(cluster, partitions);
    }

    @Override
    public Map<TopicPartition, Long> startOffsets(Map<TopicPartition, SourceCluster.Route> routes) {
        return connection().startOffsets(routes);
    }

    @Override
    public Map<SourceCluster.Broker, ControllerContact> controllerContacts(
            List<SourceCluster.Topic> topics) {
        return connection().controllerContacts(topics, ControllerProbe.TIMEOUT);
    }

    @Override
    public Optional<ClusterBackup.Rules> exportRules() {
        if (!file().find(COPY_USERS).map(Boolean::parseBoolean).orElse(false)) {
            return Optional.empty();
        }
        try {
            return Optional.of(cancellation.await(kqAdmin().exportMetadata()).rules());
        } catch (RejectedException e) {
            throw new SourceException("Cannot export the source's users: " + e.getMessage());
        }
    }

    @Override
    public List<SourceGroup> withFinishedJobs(
            List<SourceGroup> groups, BiConsumer<String, String> onFailure) {
        if (groups.stream().noneMatch(SourceGroup::share)
                || !Capability.FINISHED_JOBS.isSupportedAt(kafkaAdmin().kqLevel())) {
            return groups;
        }
        // Side by side, so that a source that does not respond costs one timeout.
        Map<String, CompletableFuture<SourceGroup>> reads = new HashMap<>();
        groups.stream()
                .filter(SourceGroup::share)
                .forEach(group -> reads.put(group.id(), readPositions(group)));
        List<SourceGroup> all = new ArrayList<>();
        for (SourceGroup group : groups) {
            try {
                all.add(cancellation.await(reads.getOrDefault(group.id(), completedFuture(group))));
            } catch (RejectedException | SourceException e) {
                onFailure.accept(
                        group.id(),
                        e instanceof RejectedException rejection
                                ? rejection.code().name() + "."
                                : String.valueOf(e.getMessage()));
                all.add(group);
            }
        }
        return all;
    }

    @Override
    public Optional<Duration> jobLifetime(String topic) {
        if (!Capability.RETENTION_HOLDS.isSupportedAt(kafkaAdmin().kqLevel())) {
            return Optional.empty();
        }
        return cancellation.await(kqAdmin().shareGroups().schedulingLimits(topic)).delayMax();
    }

    @Override
    public boolean hasUnrecordedHolds() {
        int level = kafkaAdmin().kqLevel();
        return Capability.RETENTION_HOLDS.isSupportedAt(level)
                && !Capability.RECORDED_JOB_HOLDS.isSupportedAt(level);
    }

    @Override
    public boolean recordsHolds() {
        return Capability.RECORDED_JOB_HOLDS.isSupportedAt(kafkaAdmin().kqLevel());
    }

    private CompletableFuture<SourceGroup> readPositions(SourceGroup group) {
        return completedFuture(group.id())
                .thenCompose(id -> kqAdmin().shareGroups().positions(id))
                .thenApply(group::at);
    }

    private KqAdmin kqAdmin() {
        if (kqAdmin == null) {
            try {
                kqAdmin =
                        KqAdmin.open(
                                ClientProperties.of(file().properties())
                                        .only(key ->
                                                !key.equals(COPY_USERS)
                                                        && !key.equals(LoginPlugins.DIRECTORY))
                                        .client());
            } catch (IllegalArgumentException e) {
                throw new SourceException("kq's own client cannot use " + file() + ".");
            }
        }
        return kqAdmin;
    }

    @Override
    public RegistryTransport registry() {
        if (registry == null) {
            String url = file().find(REGISTRY_URL).orElseThrow();
            if (!SourceRegistry.isPlainHttp(url)) {
                throw new SourceException(
                        REGISTRY_URL
                                + " must be an http:// or https:// URL without credentials or a"
                                + " query.");
            }
            registry =
                    new HttpTransport(
                            url,
                            file().find("basic.auth.user.info")
                                    .or(() -> file().find("bearer.auth.token")),
                            file().find("schema.registry.ssl.truststore.location").map(Path::of));
        }
        return registry;
    }

    @Override
    public void close() {
        if (connection != null) {
            connection.close();
        }
        if (admin != null) {
            admin.close();
        }
        if (kqAdmin != null) {
            kqAdmin.close();
        }
        brokers = List.of();
        file = null;
        connection = null;
        admin = null;
        kqAdmin = null;
        registry = null;
    }
}
