package io.kq.metadata.image;

import io.kq.metadata.record.MetadataRecord.GroupConfigChanged;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.pcollections.PSortedMap;
import org.pcollections.TreePMap;

/**
 * The configs of groups. They are kept apart from the groups, which are in the coordination shards,
 * so that they can be set before a group exists and outlive it, as in Kafka.
 *
 * @param byGroup values by name; no group has an empty map
 */
public record GroupConfigsImage(PSortedMap<String, PSortedMap<String, String>> byGroup) {

    public static final GroupConfigsImage EMPTY = new GroupConfigsImage(TreePMap.empty());

    /** The values that are set for the group, by name. */
    public Map<String, String> of(String groupId) {
        return byGroup.getOrDefault(groupId, TreePMap.empty());
    }

    /** Applies the record. */
    GroupConfigsImage with(GroupConfigChanged record) {
        PSortedMap<String, String> old = byGroup.getOrDefault(record.groupId(), TreePMap.empty());
        PSortedMap<String, String> changed =
                record.value()
                        .map(value -> old.plus(record.key(), value))
                        .orElseGet(() -> old.minus(record.key()));
        return new GroupConfigsImage(
                changed.isEmpty()
                        ? byGroup.minus(record.groupId())
                        : byGroup.plus(record.groupId(), changed));
    }

    /** Returns the snapshot records for these configs. */
    Stream<GroupConfigChanged> toRecords() {
        return byGroup.keySet().stream().flatMap(this::toRecords);
    }

    private Stream<GroupConfigChanged> toRecords(String groupId) {
        return of(groupId).entrySet().stream()
                .map(config ->
                        new GroupConfigChanged(
                                groupId, config.getKey(), Optional.of(config.getValue())));
    }
}
