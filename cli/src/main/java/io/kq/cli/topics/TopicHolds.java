package io.kq.cli.topics;

import io.kq.cli.shell.JsonText;
import io.kq.cli.shell.Session;
import io.kq.client.admin.HoldDescription;
import io.kq.client.admin.TopicDescription;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.config.JobHolders;
import io.kq.protocol.config.TopicConfig;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** What {@code --describe} adds to the partitions whose records are held. */
record TopicHolds(Map<Integer, List<HoldDescription>> byPartition) {

    static final TopicHolds NONE = new TopicHolds(Map.of());

    /** The nodes are older than 0.6.0, or the topic has just been deleted. */
    private static final Set<ErrorCode> EXPECTED_ERRORS =
            Set.of(ErrorCode.UPGRADE_NEEDED, ErrorCode.UNSUPPORTED, ErrorCode.TOPIC_NOT_FOUND);

    /**
     * Each request goes to all the topic's leaders, so a listing of the whole cluster asks only
     * about topics with jobs.
     *
     * @param named whether {@code --topic} has selected the topic
     */
    static TopicHolds of(Session session, TopicDescription topic, boolean named) {
        String holders =
                topic.configs().getOrDefault(TopicConfig.SHARE_RETENTION_HOLDERS.key(), "");
        if (topic.partitions().isEmpty() || !(named || JobHolders.isHeld(holders))) {
            return NONE;
        }
        try {
            return new TopicHolds(
                    session.await(session.admin().describeHolds(topic.name())).stream()
                            .collect(Collectors.groupingBy(hold -> hold.partition().partition())));
        } catch (RejectedException e) {
            // The rest of the description is still right, and is needed most during an outage.
            if (!EXPECTED_ERRORS.contains(e.code())) {
                session.warn("Could not list the holds of " + topic.name() + ": " + e.getMessage());
            }
            return NONE;
        }
    }

    /** The end of a partition's line. */
    String fields(int partition) {
        StringBuilder line = new StringBuilder();
        for (HoldDescription hold : byPartition.getOrDefault(partition, List.of())) {
            line.append(hold.compaction() ? "\tCompactionHeldBy: " : "\tRetentionHeldBy: ");
            line.append(
                    hold.name().isEmpty() ? hold.kind() : hold.kind() + " " + oneLine(hold.name()));
            hold.offset()
                    .ifPresent(offset ->
                            line.append("\tHeldOffset: ")
                                    .append(offset < 0 ? "unknown" : Long.toString(offset))
                                    .append("\tHeldBytes: ")
                                    .append(hold.bytes()));
            if (!hold.release().isEmpty()) {
                line.append("\tRelease: ").append(oneLine(hold.release()));
            }
            if (!hold.consequence().isEmpty()) {
                line.append("\tConsequence: ").append(oneLine(hold.consequence()));
            }
        }
        return line.toString();
    }

    /** A group id can have any character. */
    private static String oneLine(String text) {
        return text.replaceAll("\\p{Cntrl}", "?");
    }

    /** Adds a member to a partition's object. */
    void write(JsonText json, int partition) {
        List<HoldDescription> holds = byPartition.get(partition);
        if (holds != null) {
            json.name("holds").array(holds, hold -> write(json, hold));
        }
    }

    private static void write(JsonText json, HoldDescription hold) {
        json.beginObject();
        json.name("kind").value(hold.kind());
        json.name("name").value(hold.name());
        hold.offset().ifPresent(offset -> json.name("offset").value(offset));
        json.name("compaction").value(hold.compaction());
        json.name("bytes").value(hold.bytes());
        json.name("release").value(hold.release());
        json.name("consequence").value(hold.consequence());
        json.endObject();
    }
}
