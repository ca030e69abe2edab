import java.util.Map;
import org.apache.kafka.common.Configurable;
import org.apache.kafka.connect.mirror.ReplicationPolicy;

/**
 * Makes MirrorMaker copy every selected topic under its own name. Its IdentityReplicationPolicy
 * skips names that start with two underscores or a dot, and renames those that end in "heartbeats".
 */
public final class SameNames implements ReplicationPolicy, Configurable {

    private String source;

    @Override
    public void configure(Map<String, ?> configs) {
        source = (String) configs.get("source.cluster.alias");
    }

    @Override
    public String formatRemoteTopic(String sourceAlias, String topic) {
        return topic;
    }

    @Override
    public String topicSource(String topic) {
        return source;
    }

    @Override
    public String upstreamTopic(String topic) {
        return topic;
    }

    /** The brokers' own topics are not in the list from which MirrorMaker selects. */
    @Override
    public boolean isInternalTopic(String topic) {
        return isMM2InternalTopic(topic);
    }
}
