package io.kq.mirror.source;

import io.kq.broker.config.AccessKeys;
import io.kq.mirror.work.Cancellation;
import io.kq.protocol.TopicPartition;
import io.kq.protocol.acl.Principal;
import io.kq.protocol.quota.Quota;
import io.kq.protocol.quota.QuotaEntity;
import io.kq.protocol.quota.QuotaKind;
import io.kq.protocol.scram.ScramMechanism;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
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
import java.util.stream.Collectors;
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
import org.apache.kafka.clients.admin.UserScramCredentialsDescription;
import org.apache.kafka.common.GroupState;
import org.apache.kafka.common.GroupType;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.AuthorizationException;
import org.apache.kafka.common.errors.InvalidRequestException;
import org.apache.kafka.common.errors.PolicyViolationException;
import org.apache.kafka.common.errors.SecurityDisabledException;
import org.apache.kafka.common.errors.UnsupportedVersionException;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.quota.ClientQuotaEntity;
import org.apache.kafka.common.quota.ClientQuotaFilter;

/** Asks the source through Kafka's admin client. */
final class KafkaSourceAdmin implements SourceAdmin, AutoCloseable {

    /** Kafka's {@code metadata.version} 4.4-IV1. */
    private static final int FIRST_LEVEL_WITH_RANGES = 32;

    /** A topic's configs take some kilobytes. */
    private static final int RESOURCES_PER_REQUEST = 200;

    private final Admin admin;
    private final Cancellation cancellation;

    KafkaSourceAdmin(SourceFile file, Cancellation cancellation) {
        this.admin = file.open(config -> Admin.create(config));
        this.cancellation = cancellation;
    }

    @Override
    public Map<String, Configs> topicConfigs(List<String> topics, Consumer<String> problems) {
        return configs(ConfigResource.Type.TOPIC, topics, problems);
    }

    @Override
    public Map<String, Configs> groupConfigs(
            Predicate<String> selected, Set<String> also, Consumer<String> problems) {
        return ifSupported(
                        "list the group configs",
                        admin.listConfigResources(
                                        Set.of(ConfigResource.Type.GROUP),
                                        new ListConfigResourcesOptions())
                                .all())
                .map(listed ->
                        Stream.concat(listed.stream().map(ConfigResource::name), also.stream())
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
                    .forEach((resource, future) ->
                            item("read the configs of '" + resource.name() + "'", future, problems)
                                    .ifPresent(
                                            config -> all.put(resource.name(), configs(config))));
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

    @Override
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
                .filter(topic ->
                        topic.authorizedOperations() != null
                                && !topic.authorizedOperations().contains(AclOperation.READ))
                .map(topic -> topic.name())
                .sorted()
                .toList();
    }

    @Override
    public List<SourceGroup> groups(
            Predicate<String> selected, boolean stable, Consumer<String> problems) {
        List<GroupListing> listed =
                await("list the groups", admin.listGroups().all()).stream()
                        .filter(group -> selected.test(group.groupId()))
                        .toList();
        Map<String, ListConsumerGroupOffsetsSpec> consumers = new HashMap<>();
        listed.stream()
                .filter(group -> !isShare(group))
                .forEach(group ->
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
                        .forEach((partition, at) ->
                                positions.put(
                                        fromKafka(partition),
                                        new SourceGroup.Position(
                                                at == null ? -1 : at.startOffset(), "")));
            } else {
                item(action, committed.partitionsToOffsetAndMetadata(id), problems)
                        .orElse(Map.of())
                        .forEach((partition, at) -> {
                            if (at != null) {
                                positions.put(
                                        fromKafka(partition),
                                        new SourceGroup.Position(at.offset(), at.metadata()));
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

    @Override
    public Optional<SourceAcls> acls() {
        return ifSupported("read the ACLs", admin.describeAcls(AclBindingFilter.ANY).values())
                .map(SourceAcls::of);
    }

    @Override
    public AccessSettings accessSettings() {
        List<ConfigResource> brokers =
                await("list the brokers", admin.describeCluster().nodes()).stream()
                        .map(node ->
                                new ConfigResource(ConfigResource.Type.BROKER, node.idString()))
                        .toList();
        Collection<Config> configs =
                await("read the brokers' configs", admin.describeConfigs(brokers).all()).values();
        // Kafka lists an authorizer's config only if it is set, and hides its value.
        Optional<Boolean> allowsIfNoAcl =
                flag(agreed(configs, "allow.everyone.if.no.acl.found", "false"));
        if (configs.stream().allMatch(config -> config.get("authorization.enabled") == null)) {
            return new AccessSettings(
                    allowsIfNoAcl,
                    Optional.empty(),
                    Optional.of(false),
                    Optional.of(matchesRanges()));
        }
        return new AccessSettings(
                allowsIfNoAcl,
                agreed(configs, "super.users", "").flatMap(KafkaSourceAdmin::principals),
                flag(agreed(configs, "authorization.groups.enabled", "false")),
                flag(agreed(configs, "authorization.ranges.enabled", "false")));
    }

    /** Empty if a broker hides the value, or two differ. */
    private static Optional<String> agreed(
            Collection<Config> brokers, String key, String unlisted) {
        List<Optional<String>> values =
                brokers.stream()
                        .map(config -> config.get(key))
                        .map(entry ->
                                entry == null
                                        ? Optional.of(unlisted)
                                        : Optional.ofNullable(entry.value()))
                        .distinct()
                        .toList();
        return values.size() == 1 ? values.get(0) : Optional.empty();
    }

    private static Optional<Boolean> flag(Optional<String> text) {
        return text.filter(value -> value.matches("(?i)true|false")).map(Boolean::valueOf);
    }

    private static Optional<Set<Principal>> principals(String text) {
        try {
            return Optional.of(AccessKeys.SUPER_USERS.type().parser().apply(text));
        } catch (IllegalArgumentException unreadable) {
            return Optional.empty();
        }
    }

    /** The {@code metadata.version} of a kq source; 0 for any other. */
    int kqLevel() {
        return ifSupported("read the features", admin.describeFeatures().featureMetadata())
                .map(features -> features.finalizedFeatures().get("kq.metadata.version"))
                .map(levels -> (int) levels.maxVersionLevel())
                .orElse(0);
    }

    private boolean matchesRanges() {
        return ifSupported("read the features", admin.describeFeatures().featureMetadata())
                .map(features -> features.supportedFeatures().get("metadata.version"))
                .filter(levels -> levels.maxVersion() >= FIRST_LEVEL_WITH_RANGES)
                .isPresent();
    }

    @Override
    public Map<String, Integer> replicationFactors(List<String> topics) {
        Map<String, Integer> factors = new HashMap<>();
        await("describe the topics", admin.describeTopics(topics).allTopicNames())
                .forEach((name, topic) ->
                        topic.partitions()
                                .forEach(partition ->
                                        factors.merge(
                                                name, partition.replicas().size(), Math::min)));
        return factors;
    }

    @Override
    public void fence(List<String> topics) {
        await(
                "add ACLs",
                admin.createAcls(topics.stream().map(SourceAcls::kafkaFence).toList())
                        .all()
                        .thenApply(done -> true));
    }

    @Override
    public void removeFence(List<String> topics) {
        await(
                "delete ACLs",
                admin.deleteAcls(
                                topics.stream()
                                        .map(topic -> SourceAcls.kafkaFence(topic).toFilter())
                                        .toList())
                        .all());
    }

    @Override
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
                            name(names, ClientQuotaEntity.CLIENT_ID),
                            name(names, ClientQuotaEntity.IP));
            entry.getValue()
                    .forEach((key, value) -> {
                        if (entity.problem().isEmpty() && QuotaKind.find(key).isPresent()) {
                            quotas.add(new Quota(entity, key, value));
                        } else {
                            unsupported.accept("kq has no quota " + key + " for " + names + ".");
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

    @Override
    public Map<String, Set<ScramMechanism>> users() {
        Map<String, Set<ScramMechanism>> users = new HashMap<>();
        ifSupported("list the users", admin.describeUserScramCredentials().all())
                .orElse(Map.of())
                .forEach((name, user) -> users.put(name, mechanisms(user)));
        return users;
    }

    private static Set<ScramMechanism> mechanisms(UserScramCredentialsDescription user) {
        return user.credentialInfos().stream()
                .flatMap(one -> ScramMechanism.named(one.mechanism().mechanismName()).stream())
                .collect(Collectors.toSet());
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
        String message =
                "Cannot " + action + " on the source: " + Errors.forException(cause).name() + ".";
        boolean refused =
                cause instanceof AuthorizationException
                        || cause instanceof InvalidRequestException
                        || cause instanceof PolicyViolationException
                        || cause instanceof UnsupportedVersionException;
        return refused ? SourceException.lasting(message) : new SourceException(message);
    }

    @Override
    public void close() {
        admin.close(Duration.ZERO);
    }
}
