package io.kq.broker.health;

import io.kq.metadata.image.MetadataImage;
import io.kq.metadata.image.StaticRetention;
import io.kq.metadata.record.ChangedDefault;
import io.kq.metadata.record.MetadataRecord.BrokerConfigChanged;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** Finds brokers whose static default retention differs. Pure. */
final class RetentionFindings {

    private RetentionFindings() {}

    static Optional<Finding> of(MetadataImage image) {
        Map<String, String> dynamic = image.brokerConfigs().of(BrokerConfigChanged.ALL);
        Map<Integer, StaticRetention> brokers = StaticRetention.byBroker(image);
        brokers.replaceAll((id, own) -> own.overriddenBy(dynamic));
        StaticRetention longest =
                brokers.values().stream()
                        .reduce(StaticRetention::longest)
                        .orElse(StaticRetention.BUILT_IN);
        brokers.values().removeIf(longest::equals);
        if (brokers.isEmpty()) {
            return Optional.empty();
        }
        Map.Entry<Integer, StaticRetention> first = brokers.entrySet().iterator().next();
        String wanted = text(longest.settingsUnlike(first.getValue()));
        return Optional.of(
                Finding.of(
                        FindingKind.RETENTION_DIFFERS,
                        brokers.size(),
                        Phrases.count(brokers.size(), "broker", "has", "have")
                                + " a shorter default retention than others: broker "
                                + first.getKey()
                                + " has "
                                + text(first.getValue().settingsUnlike(longest))
                                + ".",
                        image.cluster().hasDefault(ChangedDefault.LONGEST_RETENTION)
                                ? "All brokers apply the longest, " + wanted + "."
                                : "As a leader it deletes records that the others would keep.",
                        "give every broker the same retention in its settings",
                        "kq configs --alter --entity-type brokers --entity-default --add-config "
                                + wanted));
    }

    private static String text(Map<String, String> settings) {
        return settings.entrySet().stream()
                .map(setting -> setting.getKey() + "=" + setting.getValue())
                .collect(Collectors.joining(","));
    }
}
