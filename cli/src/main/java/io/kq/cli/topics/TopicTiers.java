package io.kq.cli.topics;

import io.kq.cli.shell.JsonText;
import io.kq.cli.shell.Session;
import io.kq.client.admin.TierDescription;
import io.kq.client.admin.TopicDescription;
import java.util.HashMap;
import java.util.Map;

/** What {@code --describe} adds to the partitions of a tiered topic. */
record TopicTiers(Map<Integer, TierDescription> byPartition) {

    static final TopicTiers NONE = new TopicTiers(Map.of());

    /** Makes a request only for a tiered topic. */
    static TopicTiers of(Session session, TopicDescription topic) {
        if (!Boolean.parseBoolean(topic.configs().get("remote.storage.enable"))
                || topic.partitions().isEmpty()) {
            return NONE;
        }
        Map<Integer, TierDescription> tiers = new HashMap<>();
        session.await(session.admin().describeTiers(topic.name()))
                .forEach(tier -> tiers.put(tier.partition().partition(), tier));
        return new TopicTiers(tiers);
    }

    /** The end of a partition's line. */
    String fields(int partition, boolean wide) {
        TierDescription tier = byPartition.get(partition);
        if (tier == null) {
            return "";
        }
        StringBuilder line = new StringBuilder();
        tier.local().ifPresent(local -> line.append("\tLocalBytes: ").append(local.sizeBytes()));
        line.append("\tRemoteBytes: ").append(tier.remoteBytes());
        if (wide) {
            line.append("\tRemoteEndOffset: ").append(tier.remoteEndOffset());
        }
        tier.local().ifPresent(local -> append(line, local, wide));
        return line.toString();
    }

    private static void append(StringBuilder line, TierDescription.Local local, boolean wide) {
        if (wide) {
            line.append("\tLocalStartOffset: ").append(local.startOffset());
        }
        line.append("\tUploadLag: ").append(local.lagRecords());
        if (wide) {
            line.append("\tUploadLagBytes: ").append(local.lagBytes());
            line.append("\tUploadLagMs: ").append(local.lagAge().toMillis());
        }
        local.uploadError().ifPresent(error -> line.append("\tUploadError: ").append(error));
    }

    /** Adds a member to a partition's object. */
    void write(JsonText json, int partition) {
        TierDescription tier = byPartition.get(partition);
        if (tier == null) {
            return;
        }
        json.name("tier").beginObject();
        json.name("remoteBytes").value(tier.remoteBytes());
        json.name("remoteEndOffset").value(tier.remoteEndOffset());
        tier.local().ifPresent(local -> write(json, local));
        json.endObject();
    }

    private static void write(JsonText json, TierDescription.Local local) {
        json.name("localBytes").value(local.sizeBytes());
        json.name("localStartOffset").value(local.startOffset());
        json.name("uploadLagRecords").value(local.lagRecords());
        json.name("uploadLagBytes").value(local.lagBytes());
        json.name("uploadLagMs").value(local.lagAge().toMillis());
        local.uploadError().ifPresent(error -> json.name("uploadError").value(error));
    }
}
