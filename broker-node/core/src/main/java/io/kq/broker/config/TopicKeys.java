package io.kq.broker.config;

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

    private TopicKeys() {}
}
