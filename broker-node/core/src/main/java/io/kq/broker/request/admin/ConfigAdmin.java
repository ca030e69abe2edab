package io.kq.broker.request.admin;

import static java.util.concurrent.CompletableFuture.completedFuture;
import static java.util.concurrent.CompletableFuture.failedFuture;

import io.kq.broker.config.ConfigKey;
import io.kq.broker.config.GroupConfig;
import io.kq.broker.config.KeyCatalog;
import io.kq.broker.config.LiveChange;
import io.kq.broker.config.LiveSettings;
import io.kq.broker.config.TieringKeys;
import io.kq.broker.config.TopicDefaultKeys;
import io.kq.broker.request.Change;
import io.kq.broker.request.Operation;
import io.kq.broker.request.RequestContext;
import io.kq.broker.request.Resource;
import io.kq.broker.request.Retries;
import io.kq.broker.request.group.GroupLimits;
import io.kq.metadata.MetadataSource;
import io.kq.metadata.decision.GroupConfigDecisions;
import io.kq.metadata.decision.MetadataOperation.AlterBrokerConfigs;
import io.kq.metadata.decision.MetadataOperation.AlterGroupConfigs;
import io.kq.metadata.decision.MetadataOperation.AlterTopicConfigs;
import io.kq.metadata.decision.MetadataOperation.CreateTopic;
import io.kq.metadata.image.BrokerConfigsImage;
import io.kq.metadata.image.MetadataImage;
import io.kq.metadata.image.TopicImage;
import io.kq.metadata.record.FeatureLevel;
import io.kq.metadata.record.MetadataRecord.BrokerConfigChanged;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.config.MinIsr;
import io.kq.protocol.config.TopicConfig;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Describes and changes the configs of topics and groups and the settings of brokers. Any thread;
 * never blocks.
 */
public final class ConfigAdmin {

    /** Shorter than a client's timeout, so that the client learns which broker does not respond. */
    private static final Duration BROKER_TIMEOUT = Duration.ofSeconds(3);

    private final int nodeId;
    private final MetadataSource metadata;
    private final LiveSettings settings;
    private final ConfigResolver resolver;
    private final MetadataChanges changes;
    private final TopicCatalog catalog;
    private final RemoteBrokers brokers;

    /** Authorizes changes to a share group's dead-letter configs. */
    private final DeadLetterAccess deadLetters;

    /** Checks changes that set {@code remote.backup.enable} to false. */
    private final BackupOptOut optOut;

    /** Lets retention delete the unfinished share group records (jobs) that a topic has kept. */
    private final JobRelease jobs;

    ConfigAdmin(
            AdminOperations.Host host,
            MetadataChanges changes,
            TopicCatalog catalog,
            RemoteBrokers brokers,
            LeaderOffsets ends) {
        this.nodeId = host.nodeId();
        this.metadata = host.metadata();
        this.settings = host.settings();
        this.resolver = new ConfigResolver(host.settings());
        this.changes = changes;
        this.catalog = catalog;
        this.brokers = brokers;
        this.optOut = new BackupOptOut(metadata, catalog, ends);
        this.deadLetters = new DeadLetterAccess(metadata);
        this.jobs = new JobRelease(metadata, changes, catalog, ends);
    }

    public DeadLetterAccess deadLetters() {
        return deadLetters;
    }

    public JobRelease jobs() {
        return jobs;
    }

    /** The brokers, and the topics and groups with configs that the caller may describe. */
    public List<ConfigResource> list(RequestContext context) {
        context.require(Operation.DESCRIBE_CONFIGS, Resource.CLUSTER);
        MetadataImage image = metadata.image();
        List<ConfigResource> resources = new ArrayList<>();
        for (int id : image.brokers().keySet()) {
            resources.add(new ConfigResource(ConfigResource.Type.BROKER, Integer.toString(id)));
        }
        TopicCatalog.visible(context, image.topics().values())
                .map(topic -> new ConfigResource(ConfigResource.Type.TOPIC, topic.name()))
                .forEach(resources::add);
        for (String id : image.groupConfigs().byGroup().keySet()) {
            if (context.mayDescribe(Resource.group(id))) {
                resources.add(new ConfigResource(ConfigResource.Type.GROUP, id));
            }
        }
        return resources;
    }

    /** Every config of a resource, sorted by name. Another broker is asked for its own settings. */
    public CompletableFuture<List<ConfigEntry>> describe(
            RequestContext context, ConfigResource resource) {
        context.require(Operation.DESCRIBE_CONFIGS, resource.aclResource());
        MetadataImage image = metadata.image();
        if (resource.type() == ConfigResource.Type.TOPIC) {
            TopicImage topic =
                    image.topic(resource.name())
                            .orElseThrow(
                                    () -> TopicCatalog.notFound(context, resource.name(), image));
            return completedFuture(describe(topic, image));
        }
        if (resource.type() == ConfigResource.Type.GROUP) {
            String groupId = GroupLimits.groupId(resource.name());
            return completedFuture(resolver.ofGroup(image.groupConfigs().of(groupId)));
        }
        int brokerId = brokerId(resource);
        if (brokerId == BrokerConfigChanged.ALL) {
            return completedFuture(ConfigResolver.ofAllBrokers(image.brokerConfigs().of(brokerId)));
        }
        return brokerId == nodeId
                ? completedFuture(resolver.ofNode(image))
                : describeRemote(context, brokerId);
    }

    private List<ConfigEntry> describe(TopicImage topic, MetadataImage image) {
        return resolver.ofTopic(
                topic.configs(), topic.internal(), topic.replicationFactor(), image);
    }

    /**
     * Every config of a topic that was just created or validated.
     *
     * @return empty if the caller may not describe them
     */
    public Optional<List<ConfigEntry>> describeNew(
            RequestContext context, CreateTopic topic, int replicationFactor) {
        return context.allows(Operation.DESCRIBE_CONFIGS, Resource.topic(topic.name()))
                ? Optional.of(
                        resolver.ofTopic(
                                TopicConfig.normalizeAll(topic.configs()),
                                false,
                                replicationFactor,
                                metadata.image()))
                : Optional.empty();
    }

    private CompletableFuture<List<ConfigEntry>> describeRemote(
            RequestContext context, int brokerId) {
        if (context.isForwarded()) {
            throw new RejectedException(
                    ErrorCode.UNREACHABLE, "broker " + brokerId + " is unreachable");
        }
        return brokers.describeConfigs(brokerId, context.timeLeft(BROKER_TIMEOUT), context)
                .exceptionallyCompose(failure ->
                        failedFuture(
                                Retries.rejection(failure)
                                                .filter(ConfigAdmin::isUnresponsive)
                                                .isPresent()
                                        ? new RejectedException(
                                                ErrorCode.DEADLINE_EXCEEDED,
                                                "Broker " + brokerId + " does not answer.")
                                        : failure));
    }

    private static boolean isUnresponsive(RejectedException error) {
        return error.code() == ErrorCode.DEADLINE_EXCEEDED || error.code() == ErrorCode.UNREACHABLE;
    }

    /**
     * Returns the edits that set {@code values} and delete every other config. They do not depend
     * on the current configs, so the replacement is atomic.
     *
     * <p>Safeguards that an upgraded cluster must opt in to are kept, as is a topic's hold on jobs.
     * Kafka's tools do not know them, so leaving them out is not a decision to turn them off.
     */
    public static List<ConfigEdit> replacement(ConfigResource.Type type, List<ConfigEdit> values) {
        Set<String> named = values.stream().map(ConfigEdit::name).collect(Collectors.toSet());
        Stream<String> changeable =
                switch (type) {
                    case TOPIC ->
                            Arrays.stream(TopicConfig.values())
                                    .filter(config -> config != TopicConfig.SHARE_RETENTION_HOLD_MS)
                                    .map(TopicConfig::key);
                    case GROUP -> Arrays.stream(GroupConfig.values()).map(GroupConfig::key);
                    case BROKER ->
                            KeyCatalog.LIVE.stream()
                                    .filter(key -> key.defaultChange().isEmpty())
                                    .map(ConfigKey::name);
                };
        return Stream.concat(
                        values.stream(),
                        changeable.filter(name -> !named.contains(name)).map(ConfigEdit::delete))
                .toList();
    }

    /**
     * Applies all of the edits or none.
     *
     * @return warnings for the user
     */
    public CompletableFuture<Applied<List<String>>> alter(
            RequestContext context,
            UUID requestId,
            ConfigResource resource,
            List<ConfigEdit> edits,
            boolean validateOnly) {
        context.require(Operation.ALTER_CONFIGS, resource.aclResource());
        return context.audited(
                new Change(
                        Operation.ALTER_CONFIGS,
                        List.of(resource.aclResource()),
                        () -> resource.type() + " " + resource.name() + " " + redacted(edits),
                        validateOnly),
                () ->
                        switch (resource.type()) {
                            case TOPIC ->
                                    alterTopic(
                                            context,
                                            requestId,
                                            resource.name(),
                                            edits,
                                            validateOnly);
                            case GROUP ->
                                    alterGroup(
                                            context,
                                            requestId,
                                            resource.name(),
                                            edits,
                                            validateOnly);
                            case BROKER ->
                                    alterBroker(
                                            context,
                                            requestId,
                                            brokerId(resource),
                                            edits,
                                            validateOnly);
                        });
    }

    /**
     * Redacts the edits for the audit log. It hides secrets, and the values of unknown configs,
     * which may be Kafka's secrets.
     */
    private static List<ConfigEdit> redacted(List<ConfigEdit> edits) {
        Set<String> settings =
                KeyCatalog.ALL.stream()
                        .filter(key -> !key.isSecret())
                        .map(ConfigKey::name)
                        .collect(Collectors.toSet());
        return edits.stream()
                .map(edit ->
                        settings.contains(TopicDefaultKeys.canonical(edit.name()))
                                        || TopicConfig.of(edit.name()).isPresent()
                                        || GroupConfig.of(edit.name()).isPresent()
                                ? edit
                                : new ConfigEdit(edit.name(), edit.kind(), "[hidden]"))
                .toList();
    }

    private CompletableFuture<Applied<List<String>>> alterTopic(
            RequestContext context,
            UUID requestId,
            String topic,
            List<ConfigEdit> edits,
            boolean validateOnly) {
        // APPEND and SUBTRACT start from the controller's current value. This node's value may be
        // stale, and could bring back cleanup.policy=delete.
        CompletableFuture<List<ConfigEntry>> current =
                edits.stream().anyMatch(ConfigEdit::isRelative)
                        ? catalog.fromController(context, topic, MetadataChanges.TIMEOUT)
                                .thenApply(found -> describe(found, metadata.image()))
                        : completedFuture(List.of());
        return current.thenCompose(configs -> {
            Map<String, Optional<String>> values = values(edits, name -> topicList(name, configs));
            requireOrderedLags(topic, values);
            return optOut.checkTopic(context, topic, present(values))
                    .thenCompose(safe -> jobs.translate(context, topic, values))
                    .thenApply(all -> new AlterTopicConfigs(topic, all, validateOnly))
                    .thenCompose(change -> changes.submit(context, requestId, change))
                    .thenApply(applied ->
                            new Applied<>(topicWarnings(topic, values), applied.version()));
        });
    }

    private void requireOrderedLags(String name, Map<String, Optional<String>> values) {
        Optional<RejectedException> problem =
                metadata.image()
                        .topic(name)
                        .filter(topic -> !topic.internal())
                        .flatMap(topic ->
                                InheritedLags.problem(topic.configs(), values, settings.now()));
        if (problem.isPresent()) {
            throw problem.get();
        }
    }

    private List<String> topicWarnings(String topic, Map<String, Optional<String>> values) {
        return ConfigWarnings.ofTopic(
                present(values),
                metadata.image().topic(topic).map(TopicImage::replicationFactor).orElse(0));
    }

    private CompletableFuture<Applied<List<String>>> alterBroker(
            RequestContext context,
            UUID requestId,
            int brokerId,
            List<ConfigEdit> edits,
            boolean validateOnly) {
        boolean forAll = brokerId == BrokerConfigChanged.ALL;
        Map<String, Optional<String>> requested =
                values(
                        edits.stream()
                                .map(edit ->
                                        new ConfigEdit(
                                                TopicDefaultKeys.canonical(edit.name()),
                                                edit.kind(),
                                                edit.value()))
                                .toList(),
                        name -> brokerList(name, brokerId));
        requested.forEach(LiveChange::check);
        requireOrderedDefaultLags(requested);
        TieringKeys.requireStore(requested, settings.now());
        if (!forAll) {
            // Tools write back the configs that they described, so ignore an unchanged value.
            requested.remove(
                    MinIsr.KEY, Optional.of(resolver.defaultMinIsr(metadata.image()).value()));
        }
        Map<String, Optional<String>> values =
                forAll ? requested : LiveChange.forOneBroker(requested, settings.now());
        List<String> warnings =
                forAll ? List.of() : ConfigWarnings.ofOneBroker(present(values).keySet());
        AlterBrokerConfigs change = new AlterBrokerConfigs(brokerId, values, validateOnly);
        return optOut.checkCluster(context, present(values))
                .thenCompose(safe -> changes.submit(context, requestId, change))
                .thenCompose(changes::inEffect)
                .thenApply(applied -> new Applied<>(warnings, applied.version()));
    }

    /**
     * Returns the current value of the default cleanup policy, the only broker setting that is a
     * list. That is its dynamic value, or else this node's static one.
     */
    private String brokerList(String name, int brokerId) {
        ConfigKey<?> key = TopicDefaultKeys.of(TopicConfig.CLEANUP_POLICY).orElseThrow();
        if (!name.equals(key.name())) {
            throw notAList(name);
        }
        BrokerConfigsImage stored = metadata.image().brokerConfigs();
        String ofAll =
                stored.of(BrokerConfigChanged.ALL)
                        .getOrDefault(name, settings.started().get(key).toString());
        return stored.of(brokerId).getOrDefault(name, ofAll);
    }

    /**
     * Checks that the default minimum compaction lag does not exceed the maximum after the change.
     * A lag that is not changed has this node's value.
     */
    private void requireOrderedDefaultLags(Map<String, Optional<String>> changes) {
        Map<TopicConfig, String> after = TopicDefaultKeys.values(settings.now());
        Map<TopicConfig, String> started = TopicDefaultKeys.values(settings.started());
        boolean changed = false;
        for (TopicConfig lag :
                List.of(TopicConfig.MIN_COMPACTION_LAG_MS, TopicConfig.MAX_COMPACTION_LAG_MS)) {
            Optional<String> change = changes.get(TopicDefaultKeys.of(lag).orElseThrow().name());
            if (change != null) {
                after.put(lag, change.map(lag::normalize).orElse(started.get(lag)));
                changed = true;
            }
        }
        Optional<String> conflict = TopicDefaultKeys.conflict(after);
        if (changed && conflict.isPresent()) {
            throw new RejectedException(ErrorCode.INVALID_CONFIG, conflict.get() + ".");
        }
    }

    private CompletableFuture<Applied<List<String>>> alterGroup(
            RequestContext context,
            UUID requestId,
            String groupId,
            List<ConfigEdit> edits,
            boolean validateOnly) {
        MetadataImage image = metadata.image();
        // The controller checks this too, but a 0.1.0 controller would not name the cause.
        GroupConfigDecisions.requireSupported(image);
        Map<String, Optional<String>> values = scalarValues(edits);
        Map<String, Optional<String>> forwarded = DeadLetterAccess.takeAuthor(context, values);
        values.replaceAll((name, value) -> value.map(GroupConfig.require(name)::normalize));
        present(values)
                .forEach((name, value) -> {
                    GroupConfig config = GroupConfig.require(name);
                    FeatureLevel.require(
                            config.appliedFrom(), image.cluster().metadataVersion(), name);
                    config.requireAllowed(value, settings.now());
                    config.requireApplied(value, settings.now(), image.cluster().metadataVersion());
                });
        Map<String, String> after =
                new TreeMap<>(image.groupConfigs().of(GroupLimits.groupId(groupId)));

        after.keySet().removeAll(values.keySet());
        after.putAll(present(values));
        GroupConfig.requireConsistent(after, settings.now());
        values.putAll(forwarded);

        boolean changesDelay =
                !validateOnly && values.containsKey(GroupConfig.SHARE_DELIVERY_DELAY.key());
        return deadLetters
                .authorize(context, groupId, after, values.keySet(), settings.now())
                .thenAccept(values::putAll)
                .thenCompose(_ -> changesDelay ? jobs.record(groupId) : completedFuture(null))
                .thenApply(_ -> new AlterGroupConfigs(groupId, values, validateOnly))
                .thenCompose(change -> changes.submit(context, requestId, change))
                .thenCompose(applied ->
                        (changesDelay ? jobs.onNewJobs(context, groupId) : completedFuture(null))
                                .thenApply(_ -> new Applied<>(List.of(), applied.version())));
    }

    /** Like {@link #values}, for a resource that has no list configs. */
    private static Map<String, Optional<String>> scalarValues(List<ConfigEdit> edits) {
        return values(
                edits,
                name -> {
                    throw notAList(name);
                });
    }

    /** The new value of each edited config; empty restores its default. */
    private static Map<String, Optional<String>> values(
            List<ConfigEdit> edits, UnaryOperator<String> currentList) {
        Map<String, Optional<String>> values = new TreeMap<>();
        for (ConfigEdit edit : edits) {
            if (values.put(edit.name(), edit.apply(() -> currentList.apply(edit.name()))) != null) {
                throw new RejectedException(
                                ErrorCode.INVALID_ARGUMENT,
                                "config " + edit.name() + " is specified twice")
                        .with("field", "changes");
            }
        }
        return values;
    }

    /** The current value of a topic's list config, which may be the cluster's default. */
    private static String topicList(String name, List<ConfigEntry> configs) {
        if (!TopicConfig.require(name).type().equals("list")) {
            throw notAList(name);
        }
        return configs.stream()
                .filter(entry -> entry.name().equals(name))
                .findFirst()
                .orElseThrow()
                .value();
    }

    private static RejectedException notAList(String name) {
        return new RejectedException(
                        ErrorCode.INVALID_CONFIG,
                        "Cannot append to or subtract from config " + name + ": it is not a list.")
                .with("name", name);
    }

    private static Map<String, String> present(Map<String, Optional<String>> values) {
        Map<String, String> present = new TreeMap<>();
        values.forEach((name, value) -> value.ifPresent(text -> present.put(name, text)));
        return present;
    }

    private int brokerId(ConfigResource resource) {
        if (resource.name().isEmpty()) {
            return BrokerConfigChanged.ALL;
        }
        int id;
        try {
            id = Integer.parseInt(resource.name());
        } catch (NumberFormatException e) {
            throw new RejectedException(
                            ErrorCode.INVALID_ARGUMENT,
                            "a broker resource name must be a broker id, not '"
                                    + resource.name()
                                    + "'")
                    .with("field", "resource.name");
        }
        if (metadata.image().broker(id).isEmpty()) {
            throw new RejectedException(
                    ErrorCode.BROKER_NOT_FOUND, "No broker has the id " + resource.name() + ".");
        }
        return id;
    }
}
