package io.kq.broker.config;

import com.google.re2j.Pattern;
import com.google.re2j.PatternSyntaxException;

/** Settings of topic administration; part of {@link KeyCatalog#ALL}. */
public final class TopicKeys {

    public static final ConfigKey<Boolean> AUTO_CREATE_TOPICS =
            ConfigKey.of(
                    "auto.create.topics.enable",
                    ConfigType.flag(),
                    "true",
                    "Whether this node creates a missing topic when a client looks it up and asks"
                            + " for that, and ACLs allow it. Kafka clients ask by default; kq's own"
                            + " clients do not.");

    public static final ConfigKey<Boolean> DELETE_TOPICS =
            ConfigKey.of(
                    "delete.topic.enable",
                    ConfigType.flag(),
                    "true",
                    "Whether clients may delete topics. Both the node that receives the request and"
                            + " the active controller must allow it, so give all nodes the same"
                            + " value.");

    public static final ConfigKey<Boolean> UNCLEAN_LEADER_ELECTION =
            ConfigKey.of(
                            "unclean.leader.election.enable",
                            ConfigType.flag(),
                            "false",
                            "The default of the topic config of this name, which gives up"
                                + " acknowledged records for availability. The active controller's"
                                + " value applies, so give all nodes the same one. At runtime it"
                                + " can be set only for all brokers. It has no effect below"
                                + " `metadata.version` 3.")
                    .asClusterWide();

    public static final ConfigKey<Integer> POLICY_MIN_REPLICAS =
            ConfigKey.absent(
                    "topic.policy.min.replicas",
                    ConfigType.integer(1, 100),
                    "no rule",
                    "The lowest replication factor that a client may give a topic. See [rules for"
                            + " topics](../develop/topics.md#rules-for-topics).");

    public static final ConfigKey<Integer> POLICY_MAX_PARTITIONS =
            ConfigKey.absent(
                    "topic.policy.max.partitions",
                    ConfigType.integer(1, 100_000_000),
                    "no rule",
                    "The most partitions that a client may give a topic.");

    static final ConfigType<Pattern> NAME_PATTERN =
            new ConfigType<>("regular expression", "", TopicKeys::pattern);

    public static final ConfigKey<Pattern> POLICY_NAME_PATTERN =
            ConfigKey.absent(
                    "topic.policy.name.pattern",
                    NAME_PATTERN,
                    "no rule",
                    "An RE2 expression that the whole name of a client's new topic must match.");

    /** RE2 takes linear time, whatever name a client chooses. */
    private static Pattern pattern(String text) {
        if (text.isEmpty()) {
            throw new IllegalArgumentException("matches no name");
        }
        try {
            return Pattern.compile(text);
        } catch (PatternSyntaxException e) {
            throw new IllegalArgumentException(
                    "is not an RE2 expression (" + e.getDescription() + ")", e);
        }
    }

    private TopicKeys() {}
}
