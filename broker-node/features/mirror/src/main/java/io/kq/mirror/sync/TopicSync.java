package io.kq.mirror.sync;

import io.kq.broker.request.admin.ConfigEdit;
import io.kq.broker.request.admin.ConfigResource;
import io.kq.metadata.decision.MetadataOperation.CreateTopic;
import io.kq.metadata.decision.MirrorOperation;
import io.kq.metadata.image.TopicImage;
import io.kq.mirror.source.SourceAdmin;
import io.kq.mirror.source.SourceCluster;
import io.kq.protocol.mirror.MirrorLink;
import io.kq.protocol.mirror.MirrorNote;
import io.kq.protocol.mirror.MirrorNotes;
import io.kq.protocol.mirror.MirrorPartition;
import io.kq.protocol.mirror.MirrorSelection.Part;
import io.kq.protocol.mirror.MirroredTopic;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Follows the source's topics, partitions and topic configs. It never deletes a topic by itself.
 */
public record TopicSync(Round round) {

    /** The source's topics that are or should be read-only here. */
    public List<SourceCluster.Topic> selected() {
        Names names = Names.topics(round.link().selection());
        Set<String> cutOver = round.target().noted(MirrorNote.Kind.CUTOVER);
        return round.cluster().topics().values().stream()
                .filter(topic ->
                        round.covers(topic.name())
                                && !topic.internal()
                                && !cutOver.contains(topic.name()))
                .filter(topic ->
                        names.test(topic.name()) || local(topic).filter(this::isCopy).isPresent())
                .toList();
    }

    /** The selected topics whose names are free here. */
    List<String> absent() {
        return selected().stream()
                .filter(topic -> local(topic).isEmpty())
                .map(SourceCluster.Topic::name)
                .toList();
    }

    /** The selected topics with a partition that has no copy. */
    public List<String> uncopied() {
        return selected().stream()
                .filter(topic -> localCount(topic) < topic.partitionCount())
                .map(SourceCluster.Topic::name)
                .toList();
    }

    /** Stores them for a failover's report, which cannot ask the source. */
    void noteUncopied() {
        List<String> uncopied = uncopied();
        Set<String> noted = round.target().noted(MirrorNote.Kind.UNCOPIED);
        round.target()
                .note(
                        uncopied.stream()
                                .filter(name -> !noted.contains(name))
                                .map(MirrorNotes::uncopied)
                                .toList());
        uncopied.forEach(noted::remove);
        round.target()
                .forget(MirrorNote.Kind.UNCOPIED, noted.stream().filter(round::covers).toList());
    }

    /**
     * A topic whose latest cutover led from the source to this cluster. Each copy starts above its
     * source's leader epochs, so they tell the direction.
     */
    public Optional<String> movedHere() {
        for (SourceCluster.Topic topic : selected()) {
            MirroredTopic copy = local(topic).flatMap(TopicImage::mirror).orElse(null);
            if (copy != null
                    && !copy.isReadOnly()
                    && copy.sourceTopicId().equals(topic.id())
                    && copy.firstEpoch() > topic.leaderEpoch()) {
                return Optional.of(topic.name());
            }
        }
        return Optional.empty();
    }

    private int localCount(SourceCluster.Topic topic) {
        return local(topic).filter(this::isCopy).map(copy -> copy.partitions().size()).orElse(0);
    }

    private Optional<TopicImage> local(SourceCluster.Topic topic) {
        return round.target().image().topic(topic.name());
    }

    private boolean isCopy(TopicImage topic) {
        return topic.isReadOnly()
                && topic.mirror().orElseThrow().mirror().equals(round.link().name());
    }

    /**
     * Creates and grows the copies.
     *
     * @param withConfigs the existing ones whose configs are followed too
     * @param admitted the topics that may be created
     * @param adopts a writable topic of the same name becomes the copy
     * @return the copies that now have the source's configs
     */
    Set<String> sync(Predicate<String> withConfigs, Set<String> admitted, boolean adopts) {
        List<SourceCluster.Topic> topics = selected();
        Map<String, SourceAdmin.Configs> configs =
                configs(
                        topics.stream()
                                .filter(topic ->
                                        local(topic).isPresent()
                                                ? withConfigs.test(topic.name())
                                                : admitted.contains(topic.name()))
                                .map(SourceCluster.Topic::name)
                                .toList());
        Set<String> current = new HashSet<>();
        for (SourceCluster.Topic topic : topics) {
            Optional<SourceAdmin.Configs> known = Optional.ofNullable(configs.get(topic.name()));
            TopicImage local = local(topic).orElse(null);
            if (local == null) {
                known.filter(_ -> admitted.contains(topic.name()))
                        .ifPresent(effective -> create(topic, effective, Optional.empty()));
            } else if (!isCopy(local) && adopts) {
                adopt(topic, local);
            } else if (!isCopy(local)) {
                round.report()
                        .differs(
                                subject(topic)
                                        + " exists here, and is not this mirror's copy. On a former"
                                        + " source, repeat 'kq mirror reverse' with --replace."
                                        + " Otherwise exclude it, or delete it.");
            }
            TopicImage copy = local(topic).filter(this::isCopy).orElse(null);
            if (copy != null && follow(topic, copy, known)) {
                current.add(topic.name());
            }
        }
        return current;
    }

    /** As {@link #sync}, but it only follows the configs of existing copies. */
    Set<String> syncConfigs(Predicate<String> withConfigs) {
        List<SourceCluster.Topic> topics =
                selected().stream()
                        .filter(topic -> withConfigs.test(topic.name()) && localCount(topic) > 0)
                        .toList();
        Map<String, SourceAdmin.Configs> configs =
                configs(topics.stream().map(SourceCluster.Topic::name).toList());
        Set<String> current = new HashSet<>();
        for (SourceCluster.Topic topic : topics) {
            TopicImage copy = local(topic).filter(this::isCopy).orElse(null);
            if (copy != null
                    && !topic.replaces(copy.mirror().orElseThrow())
                    && followConfigs(topic, copy, Optional.ofNullable(configs.get(topic.name())))) {
                current.add(topic.name());
            }
        }
        return current;
    }

    private Map<String, SourceAdmin.Configs> configs(List<String> topics) {
        if (round.skips(Part.TOPIC_CONFIGS)) {
            return topics.stream()
                    .collect(Collectors.toMap(name -> name, name -> ConfigCopy.KEEP_EVERYTHING));
        }
        return round.reads()
                .topicConfigs(
                        topics,
                        problem -> round.report().differs(problem + " See --skip topic-configs."));
    }

    void reportUnreadable() {
        for (String name :
                round.source()
                        .admin()
                        .unreadable(selected().stream().map(SourceCluster.Topic::name).toList())) {
            round.report().differs("The mirror may not read topic '" + name + "' on the source.");
        }
    }

    /** The copies whose originals are deleted. Only a request by name tells that from a denial. */
    List<String> orphanedCopies() {
        List<String> unlisted =
                round.target().readOnlyTopics(List.of()).stream()
                        .map(TopicImage::name)
                        .filter(name -> !round.cluster().topics().containsKey(name))
                        .toList();
        if (unlisted.isEmpty()) {
            return unlisted;
        }
        SourceCluster named = round.source().cluster(unlisted);
        return unlisted.stream()
                .filter(name ->
                        !named.topics().containsKey(name) && !named.errors().containsKey(name))
                .toList();
    }

    /** The copies that the filters no longer select. */
    public List<String> excludedCopies() {
        return round.target().readOnlyTopics(List.of()).stream()
                .map(TopicImage::name)
                .filter(Names.topics(round.link().selection()).negate())
                .toList();
    }

    /** What the source has got since a promotion is neither fenced nor copied. */
    public void reportLateAdditions() {
        if (round.link().state() == MirrorLink.State.PROMOTED) {
            selected()
                    .forEach(topic ->
                            round.report()
                                    .differs(
                                            subject(topic)
                                                    + " was created on the source after the"
                                                    + " promotion."));
        }
        for (TopicImage local : round.target().topics()) {
            MirroredTopic copy = local.mirror().orElseThrow();
            SourceCluster.Topic topic = round.cluster().topics().get(local.name());
            if (topic != null
                    && round.covers(topic.name())
                    && copy.state() == MirroredTopic.State.PROMOTED
                    && topic.partitionCount() > copy.cutoverOffsets().size()) {
                round.report()
                        .differs(
                                subject(topic)
                                        + " got partitions on the source after its promotion.");
            }
        }
    }

    /** Those of the copies whose names may now mean other topics on the source. */
    public List<String> recreatedOnSource(List<TopicImage> copies) {
        return copies.stream()
                .filter(copy -> {
                    SourceCluster.Topic topic = round.cluster().topics().get(copy.name());
                    return topic != null
                            && (topic.id().isEmpty()
                                    || topic.replaces(copy.mirror().orElseThrow()));
                })
                .map(TopicImage::name)
                .toList();
    }

    /** Replaces a copy with an empty one, under a new topic id. */
    public void recreate(TopicImage copy) {
        SourceCluster.Topic topic = round.cluster().topics().get(copy.name());
        if (topic == null) {
            round.report()
                    .differs("The source has no topic '" + copy.name() + "', so its copy is kept.");
            return;
        }
        if (!round.source().admin().unreadable(List.of(copy.name())).isEmpty()) {
            round.report()
                    .differs(
                            "The mirror may not read topic '"
                                    + copy.name()
                                    + "', so its copy is kept.");
            return;
        }
        Optional.ofNullable(configs(List.of(copy.name())).get(copy.name()))
                .ifPresent(configs -> create(topic, configs, Optional.of(copy.id())));
    }

    private void create(
            SourceCluster.Topic topic, SourceAdmin.Configs effective, Optional<UUID> replaced) {
        Map<String, String> configs = new TreeMap<>(translate(topic, effective).configs());
        Map<String, String> tiering = ConfigCopy.tiering(effective);
        if (round.local().hasObjectStore()) {
            configs.putAll(tiering);
        } else if (!tiering.isEmpty()) {
            round.report()
                    .warn(
                            subject(topic)
                                    + " is tiered on the source. Without remote.storage.url, all"
                                    + " its records go to the brokers' disks.");
        }
        boolean preview = round.mode() == Round.Mode.PREVIEW;
        CreateTopic create =
                new CreateTopic(
                        topic.name(),
                        topic.partitionCount(),
                        0,
                        List.of(),
                        configs,
                        preview,
                        false);
        if (preview) {
            round.attempt(subject(topic), () -> round.target().submit(create));
        }
        round.change(
                subject(topic),
                () ->
                        round.target()
                                .submit(
                                        new MirrorOperation.CreateCopy(
                                                origin(topic),
                                                create,
                                                replaced,
                                                AccessSync.needsAcl(round, topic.name()))));
    }

    private void adopt(SourceCluster.Topic topic, TopicImage local) {
        if (local.partitions().size() > topic.partitionCount()) {
            round.report()
                    .differs(subject(topic) + " has more partitions here than on the source.");
        } else if (round.target().describe(List.of(local)).stream()
                .anyMatch(one -> one.endOffset() < 0 || one.stableOffset() < one.endOffset())) {
            // Its coordinator could no longer end the transaction.
            round.report()
                    .differs(
                            subject(topic)
                                    + " has an open transaction or an offline partition here."
                                    + " When that has ended, repeat the command with --replace.");
        } else {
            round.change(
                    subject(topic),
                    () -> {
                        round.target().submit(new MirrorOperation.Adopt(origin(topic), local.id()));
                        AccessSync.adoptFence(round.target(), topic.name());
                    });
        }
    }

    /** Returns whether the copy has the source's configs. */
    private boolean follow(
            SourceCluster.Topic topic, TopicImage local, Optional<SourceAdmin.Configs> effective) {
        Target target = round.target();
        MirroredTopic copy = local.mirror().orElseThrow();
        if (topic.replaces(copy)) {
            round.report().differs(subject(topic) + " was recreated on the source.");
            return false;
        }
        if (topic.partitionCount() > local.partitions().size()) {
            round.change(
                    "Partition " + local.partitions().size() + " of topic '" + topic.name() + "'",
                    () ->
                            target.submit(
                                    new MirrorOperation.Grow(local.id(), topic.partitionCount())));
        }
        return followConfigs(topic, local, effective);
    }

    private boolean followConfigs(
            SourceCluster.Topic topic, TopicImage local, Optional<SourceAdmin.Configs> effective) {
        if (round.skips(Part.TOPIC_CONFIGS) || effective.isEmpty()) {
            return round.skips(Part.TOPIC_CONFIGS);
        }
        SourceAdmin.Configs source = effective.get();
        ConfigCopy wanted = translate(topic, source);
        boolean ownRetention = local.mirror().orElseThrow().keepDeleted();
        List<ConfigEdit> edits =
                new ArrayList<>(wanted.edits(source, local.configs(), ownRetention));
        ConfigCopy.minIsr(source, local).ifPresent(edits::add);
        if (!ownRetention) {
            return alterConfigs(topic, local, edits);
        }

        RaisedRetention retention = new RaisedRetention(round, local, wanted.configs());
        edits.addAll(retention.edits());
        boolean altered = alterConfigs(topic, local, edits);
        if (altered) {
            retention.noteSourceValues();
        }
        return altered;
    }

    private boolean alterConfigs(
            SourceCluster.Topic topic, TopicImage local, List<ConfigEdit> edits) {
        if (edits.isEmpty()) {
            return true;
        }
        // Without topic ids, a stop may mean another topic, whose cleanup policy must not apply.
        if (topic.id().isEmpty() && hasDiverged(local)) {
            return false;
        }
        ConfigResource resource = new ConfigResource(ConfigResource.Type.TOPIC, topic.name());
        return round.change(
                "The config " + edits.get(0).name() + " of topic '" + topic.name() + "'",
                () -> round.local().alterConfigs(resource, edits));
    }

    private boolean hasDiverged(TopicImage local) {
        return round.target().describe(List.of(local)).stream()
                .anyMatch(one -> one.state() == MirrorPartition.State.STOPPED);
    }

    private ConfigCopy translate(SourceCluster.Topic topic, SourceAdmin.Configs effective) {
        ConfigCopy copy =
                ConfigCopy.of(effective, round.local().topicDefaults())
                        .supportedAt(round.target().image().cluster().metadataVersion());
        if (!copy.unsupported().isEmpty()) {
            round.report()
                    .warn(
                            subject(topic)
                                    + " has configs that kq does not take: "
                                    + String.join(", ", copy.unsupported())
                                    + ".");
        }
        return copy;
    }

    private MirrorOperation.Source origin(SourceCluster.Topic topic) {
        return new MirrorOperation.Source(round.link().name(), topic.id(), topic.leaderEpoch());
    }

    private static String subject(SourceCluster.Topic topic) {
        return "Topic '" + topic.name() + "'";
    }
}
