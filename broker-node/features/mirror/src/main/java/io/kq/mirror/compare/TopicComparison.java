package io.kq.mirror.compare;

import static java.util.Objects.requireNonNull;

import io.kq.metadata.image.PartitionImage;
import io.kq.metadata.image.TopicImage;
import io.kq.mirror.source.SourceAdmin;
import io.kq.mirror.sync.Deviation;
import io.kq.mirror.sync.Names;
import io.kq.mirror.sync.Round;
import io.kq.protocol.config.MinIsr;
import io.kq.protocol.config.TopicConfig;
import io.kq.protocol.mirror.MirrorSelection.Part;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** Compares the durability and retention that each topic will have after its cutover. */
record TopicComparison(Round round, List<String> topics) {
    void run() {
        Map<String, SourceAdmin.Configs> configs =
                round.skips(Part.TOPIC_CONFIGS)
                        ? Map.of()
                        : round.reads().topicConfigs(topics, round.report()::unchecked);
        HoldComparison holds = new HoldComparison(round);
        Set<String> unreadHolds = holds.topicsWithUnreadHolds();
        for (var original :
                new TreeMap<>(round.source().admin().replicationFactors(topics)).entrySet()) {
            String name = original.getKey();
            SourceAdmin.Configs known = configs.get(name);
            TopicImage copy = round.target().image().topic(name).orElse(null);
            boolean withConfigs =
                    known != null && copy != null && round.mode() != Round.Mode.PREVIEW;
            TopicGuarantees there =
                    new TopicGuarantees(
                            original.getValue(),
                            withConfigs ? requireNonNull(known).values() : Map.of());
            TopicGuarantees here =
                    copy == null
                            ? new TopicGuarantees(
                                    round.local().defaultReplicationFactor(), Map.of())
                            : guarantees(copy);
            report(Deviation.DURABILITY, name, "is less durable", here.weakerThan(there));
            List<String> shorter = new ArrayList<>(here.shorterThan(there));
            if (withConfigs) {
                holds.shorterThan(there.configs(), requireNonNull(copy)).ifPresent(shorter::add);
                List<String> leftOut = holds.missingGroups(there.configs(), name).stream().toList();
                report(
                        Deviation.RETENTION,
                        name,
                        "has jobs of groups that are not copied",
                        leftOut);
            }
            if (unreadHolds.contains(name)) {
                report(
                        Deviation.RETENTION,
                        name,
                        "can lose delayed jobs",
                        List.of(
                                "with --skip topic-configs, they need a strict hold, all groups and"
                                        + " their configs"));
            }
            report(Deviation.RETENTION, name, "loses records earlier", shorter);
        }
        warnOfDeletedTopics();
    }

    /** Reports it if the topic does not keep its records as long as the source's configs would. */
    boolean keepsAsLong(TopicImage topic, SourceAdmin.Configs source) {
        TopicGuarantees here = guarantees(topic);
        List<String> causes =
                here.shorterThan(new TopicGuarantees(here.replicas(), source.values()));
        if (!causes.isEmpty()) {
            round.report()
                    .differs(
                            "Topic '"
                                    + topic.name()
                                    + "' would lose records that the source keeps: "
                                    + String.join(", ", causes)
                                    + ".");
        }
        return causes.isEmpty();
    }

    private TopicGuarantees guarantees(TopicImage topic) {
        Map<String, String> configs = new HashMap<>();
        Map<TopicConfig, String> defaults = round.local().topicDefaults();
        for (TopicConfig config : TopicConfig.values()) {
            configs.put(config.key(), defaults.getOrDefault(config, config.defaultValue()));
        }
        configs.putAll(topic.configs());
        PartitionImage weakest =
                Collections.min(
                        topic.partitions(),
                        Comparator.comparingInt(one -> one.originalReplicas().size()));
        configs.put(MinIsr.KEY, Integer.toString(topic.minIsr(weakest)));
        return new TopicGuarantees(weakest.originalReplicas().size(), configs);
    }

    private void report(Deviation kind, String topic, String effect, List<String> causes) {
        if (!causes.isEmpty()) {
            round.report()
                    .differs(
                            kind,
                            topic,
                            "Topic '"
                                    + topic
                                    + "' "
                                    + effect
                                    + " here: "
                                    + String.join(", ", causes)
                                    + ".");
        }
    }

    /** Only on a former source, where a topic is older than its copy. */
    private void warnOfDeletedTopics() {
        if (round.target().topics().stream()
                .noneMatch(topic ->
                        topic.createdAtMillis() < topic.mirror().orElseThrow().sinceMillis())) {
            return;
        }
        round.target().image().topics().values().stream()
                .filter(topic -> !topic.internal() && !topic.isReadOnly())
                .map(TopicImage::name)
                .filter(Names.topics(round.link().selection()))
                .filter(name -> round.covers(name) && !round.cluster().topics().containsKey(name))
                .map(name ->
                        "Topic '"
                                + name
                                + "' exists only here. If it was deleted on the source,"
                                + " delete it here too.")
                .forEach(round.report()::warn);
    }
}
