package io.kq.broker.config.translation;

import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Tells which keys decide what cluster a node joins, where and how often records are stored, and
 * when they are deleted. A default in place of such a line can lose records.
 */
final class DurabilitySettings {

    private static final Pattern DURABILITY =
            Pattern.compile(
                    "retention|cleanup\\.policy|compaction|flush|insync|min\\.isr|unclean"
                            + "|replication\\.factor|timestamp\\.type|^log\\.roll\\.(ms|hours)$"
                            + "|^(log|data)\\.dirs?$|^(node|broker|rack)\\.id$|^broker\\.rack$"
                            + "|^process\\.roles$|^metadata\\.peers$");

    /** These belong to families of keys that are otherwise dropped. */
    private static final Pattern AMONG_DROPPED =
            Pattern.compile(
                    "controller\\.quorum\\.(voters|bootstrap\\.servers)|zookeeper\\.connect"
                        + "|log\\.cleaner\\.enable|confluent\\.tier\\.enable"
                        + "|remote\\.log\\.storage\\.system\\.enable|remote\\.storage\\.(url|endpoint)"
                        + "|.*\\.storage\\.s3\\.(bucket\\.name|endpoint\\.url)");

    private DurabilitySettings() {}

    static boolean isRelevant(String key, boolean isNodeSetting) {
        return AMONG_DROPPED.matcher(key).matches()
                || (DURABILITY.matcher(key).find()
                        && (isNodeSetting || DroppedSettings.reason(key).isEmpty()));
    }

    /** Why a node without this line would keep fewer records than Kafka; empty: it would not. */
    static Optional<String> whyIndispensable(String key, String value) {
        if (key.equals("confluent.log.placement.constraints") && !value.isEmpty()) {
            return Optional.of(
                    "kq has no placement constraints; it spreads replicas over the racks");
        }
        return switch (key + "=" + value.toLowerCase(Locale.ROOT)) {
            case "log.cleaner.enable=false" ->
                    Optional.of(
                            "kq always compacts the topics that have cleanup.policy=compact."
                                    + " Change the policy of those that must keep every record");
            case "confluent.tier.enable=true" ->
                    Optional.of(
                            "for tiered storage, set remote.storage.url, and"
                                    + " remote.storage.enable on each topic");
            default -> Optional.empty();
        };
    }
}
