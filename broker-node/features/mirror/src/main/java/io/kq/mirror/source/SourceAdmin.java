package io.kq.mirror.source;

import io.kq.mirror.work.Cancellation;
import io.kq.protocol.TopicPartition;
import io.kq.protocol.quota.Quota;
import io.kq.protocol.quota.QuotaEntity;
import io.kq.protocol.quota.QuotaKind;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.Future;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.DescribeTopicsOptions;
import org.apache.kafka.clients.admin.GroupListing;
import org.apache.kafka.clients.admin.ListConfigResourcesOptions;
import org.apache.kafka.clients.admin.ListConsumerGroupOffsetsOptions;
import org.apache.kafka.clients.admin.ListConsumerGroupOffsetsSpec;
import org.apache.kafka.clients.admin.ListShareGroupOffsetsSpec;
import org.apache.kafka.common.GroupState;
import org.apache.kafka.common.GroupType;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.SecurityDisabledException;
import org.apache.kafka.common.errors.UnsupportedVersionException;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.quota.ClientQuotaEntity;
import org.apache.kafka.common.quota.ClientQuotaFilter;

/**
 * The source's configs, groups and access rules. Every method may throw a {@link SourceException}.
 * One that takes {@code problems} reports single items there, and leaves them out.
 */
public final class SourceAdmin implements AutoCloseable {

    /** A topic's configs take some kilobytes. */
    private static final int RESOURCES_PER_REQUEST = 200;

    private final Admin admin;
    private final Cancellation cancellation;

    /**
     * The configs in effect.
     *
     * @param own the names of those that are set for the topic or group itself
     */
    public record Configs(Map<String, String> values, Set<String> own) {}

    public SourceAdmin(SourceFile file, Cancellation cancellation) {
        this.admin = file.open(config -> Admin.create(config));
        this.cancellation = cancellation;
    }

    public Map<String, Configs> topicConfigs(List<String> topics, Consumer<String> problems) {
        return configs(ConfigResource.Type.TOPIC, topics, problems);
    }

    /** Of the groups that exist or have configs. Empty before Kafka 4.1, which cannot list them. */
    public Map<String, Configs> groupConfigs(
            Predicate<String> selected, Set<String> also, Consumer<String> problems) {
        return ifSupported(
                        "list the group configs",
                        admin.listConfigResources(
                                        Set.of(ConfigResource.Type.GROUP),
                                        new ListConfigResourcesOptions())
                                .all())
                .map(
                        listed ->
                                Stream.concat(
                                                listed.stream().map(ConfigResource::name),
                                                also.stream())
                                        .distinct()
                                        .filter(selected)
                                        .toList())
                .map(groups -> configs(ConfigResource.Type.GROUP, groups, problems))
                .orElse(Map.of());
    }

    private Map<String, Configs> configs(
            ConfigResource.Type type, List<String> names, Consumer<String> problems) {
        Map<String, Configs> all = new TreeMap<>();
        for (int from = 0; from < names.size(); from += RESOURCES_PER_REQUEST) {
            List<ConfigResource> some =
                    names.stream()
                            .skip(from)
                            .limit(RESOURCES_PER_REQUEST)
                            .map(name -> new ConfigResource(type, name))
                            .toList();
            admin.describeConfigs(some)
                    .values()
                    .forEach(
                            (resource, future) ->
                                    item(
                                                    "read the configs of '" + resource.name() + "'",
                                                    future,
                                                    problems)
                                            .ifPresent(
                                                    config ->
                                                            all.put(
                                                                    resource.name(),
                                                                    configs(config))));
        }
        return all;
    }

    private static Configs configs(Config config) {
        Configs configs = new Configs(new TreeMap<>(), new TreeSet<>());
        for (ConfigEntry entry : config.entries()) {
            if (entry.value() != null) {
                // Thousands of topics repeat the same few texts.
                configs.values().put(entry.name().intern(), entry.value().intern());
                if (entry.source() == ConfigEntry.ConfigSource.DYNAMIC_TOPIC_CONFIG
                        || entry.source() == ConfigEntry.ConfigSource.DYNAMIC_GROUP_CONFIG) {
                    configs.own().add(entry.name());
                }
            }
        }
        return configs;
    }

    /** Those of the topics whose records the mirror's principal may not read. */
    public List<String> unreadable(List<String> topics) {
        return await(
                        "describe the topics",
                        admin.describeTopics(
                                        topics,
                                        new DescribeTopicsOptions()
                                                .includeAuthorizedOperations(true))
                                .allTopicNames())
                .values()
                .stream()
                .filter(
                        topic ->
                                topic.authorizedOperations() != null
                                        && !topic.authorizedOperations()
                                                .contains(AclOperation.READ))
                .map(topic -> topic.name())
                .sorted()
                .toList();
    }

    /**
     * The positions of consumer groups and share groups.
     *
     * @param stable leaves out the offsets that an open transaction will replace
     */
    public List<SourceGroup> groups(
            Predicate<String> selected, boolean stable, Consumer<String> problems) {
        List<GroupListing> listed =
                await("list the groups", admin.listGroups().all()).stream()
                        .filter(group -> selected.test(group.groupId()))
                        .toList();
        Map<String, ListConsumerGroupOffsetsSpec> consumers = new HashMap<>();
        listed.stream()
                .filter(group -> !isShare(group))
                .forEach(
                        group ->
                                consumers.put(group.groupId(), new ListConsumerGroupOffsetsSpec()));
        var committed =
                admin.listConsumerGroupOffsets(
                        consumers, new ListConsumerGroupOffsetsOptions().requireStable(stable));
        List<SourceGroup> groups = new ArrayList<>();
        for (GroupListing group : listed) {
            String id = group.groupId();
            String action = "read the offsets of group '" + id + "'";
            Map<TopicPartition, SourceGroup.Position> positions = new HashMap<>();
            if (isShare(group)) {
                var starts =
                        admin.listShareGroupOffsets(Map.of(id, new ListShareGroupOffsetsSpec()));
                item(action, starts.partitionsToOffsetInfo(id), problems)
                        .orElse(Map.of())
                        .forEach(
                                (partition, at) ->
                                        positions.put(
                                                fromKafka(partition),
                                                new SourceGroup.Position(
                                                        at == null ? -1 : at.startOffset(), "")));
            } else {
                item(action, committed.partitionsToOffsetAndMetadata(id), problems)
                        .orElse(Map.of())
                        .forEach(
                                (partition, at) -> {
                                    if (at != null) {
                                        positions.put(
                                                fromKafka(partition),
                                                new SourceGroup.Position(
                                                        at.offset(), at.metadata()));
                                    }
                                });
            }
            boolean active =
                    group.groupState()
                            .filter(state -> state != GroupState.EMPTY && state != GroupState.DEAD)
                            .isPresent();
            groups.add(new SourceGroup(id, isShare(group), active, positions));
        }
        return groups;
    }

    private static boolean isShare(GroupListing group) {
        return group.type().equals(Optional.of(GroupType.SHARE));
    }

    private static TopicPartition fromKafka(org.apache.kafka.common.TopicPartition partition) {
        return new TopicPartition(partition.topic(), partition.partition());
    }

    /** Empty if the source has no authorizer. */
    public Optional<SourceAcls> acls() {
        return ifSupported("read the ACLs", admin.describeAcls(AclBindingFilter.ANY).values())
                .map(SourceAcls::of);
    }

    /**
     * Whether all brokers are known to deny access to a topic without ACLs. Kafka lists the config
     * only if it is set, and hides its value.
     */
    public boolean deniesByDefault() {
        List<ConfigResource> brokers =
                await("list the brokers", admin.describeCluster().nodes()).stream()
                        .map(
                                node ->
                                        new ConfigResource(
                                                ConfigResource.Type.BROKER, node.idString()))
                        .toList();
        return await("read the brokers' configs", admin.describeConfigs(brokers).all())
                .values()
                .stream()
                .map(config -> config.get("allow.everyone.if.no.acl.found"))
                .allMatch(entry -> entry == null || "false".equals(entry.value()));
    }

    /** Adds the {@linkplain SourceAcls#fence fence} of each topic. */
    public void fence(List<String> topics) {
        await(
                "add ACLs",
                admin.createAcls(topics.stream().map(SourceAcls::kafkaFence).toList())
                        .all()
                        .thenApply(done -> true));
    }

    public void removeFence(List<String> topics) {
        await(
                "delete ACLs",
                admin.deleteAcls(
                                topics.stream()
                                        .map(topic -> SourceAcls.kafkaFence(topic).toFilter())
                                        .toList())
                        .all());
    }

    /** Those of users and client ids. Any other goes to {@code unsupported}. */
    public List<Quota> quotas(Consumer<String> unsupported) {
        List<Quota> quotas = new ArrayList<>();
        for (var entry :
                ifSupported(
                                "read the quotas",
                                admin.describeClientQuotas(ClientQuotaFilter.all()).entities())
                        .orElse(Map.of())
                        .entrySet()) {
            Map<String, String> names = entry.getKey().entries();
            QuotaEntity entity =
                    new QuotaEntity(
                            name(names, ClientQuotaEntity.USER),
                            name(names, ClientQuotaEntity.CLIENT_ID));
            entry.getValue()
                    .forEach(
                            (key, value) -> {
                                if (entity.problem().isEmpty() && QuotaKind.find(key).isPresent()) {
                                    quotas.add(new Quota(entity, key, value));
                                } else {
                                    unsupported.accept(
                                            "kq has no quota " + key + " for " + names + ".");
                                }
                            });
        }
        return quotas;
    }

    private static Optional<String> name(Map<String, String> names, String type) {
        return names.containsKey(type)
                ? Optional.of(Objects.requireNonNullElse(names.get(type), QuotaEntity.DEFAULT))
                : Optional.empty();
    }

    /** The names of the SCRAM users. Kafka's API does not return their credentials. */
    public List<String> users() {
        return ifSupported("list the users", admin.describeUserScramCredentials().users())
                .orElse(List.of());
    }

    private <T> T await(String action, Future<T> future) {
        try {
            return cancellation.await(future);
        } catch (KafkaException e) {
            throw failed(action, e);
        }
    }

    private <T> Optional<T> ifSupported(String action, Future<T> future) {
        try {
            return Optional.of(cancellation.await(future));
        } catch (UnsupportedVersionException | SecurityDisabledException absent) {
            return Optional.empty();
        } catch (KafkaException e) {
            throw failed(action, e);
        }
    }

    private <T> Optional<T> item(String action, Future<T> future, Consumer<String> problems) {
        try {
            return Optional.of(await(action, future));
        } catch (SourceException e) {
            problems.accept(e.getMessage());
            return Optional.empty();
        }
    }

    private static SourceException failed(String action, KafkaException cause) {
        return new SourceException(
                "Cannot " + action + " on the source: " + Errors.forException(cause).name() + ".");
    }

    @Override
    public void close() {
        admin.close(Duration.ZERO);
    }
}
