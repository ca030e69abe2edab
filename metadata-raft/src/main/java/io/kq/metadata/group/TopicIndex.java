package io.kq.metadata.group;

import io.kq.metadata.group.MemberInfo.Subscription;
import io.kq.protocol.OffsetsTopic;
import io.kq.protocol.ShareStateTopic;
import io.kq.protocol.acl.AclRules;
import io.kq.protocol.schema.RegistryRecord;
import java.util.BitSet;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.pcollections.HashTreePMap;
import org.pcollections.PMap;

/**
 * Topics as a coordinator sees them when it decides: all that exist, or those that have changed.
 *
 * @param byName shared with the index before it, so that a change costs what has changed
 * @param acls say which topics a member's pattern may match
 * @param names includes all keys of {@code byName}
 */
public record TopicIndex(
        PMap<String, Topic> byName, AclRules acls, TopicNames names, Matcher matcher) {

    /** Finds the names that a pattern matches. */
    public interface Matcher {
        /**
         * Their positions in the list.
         *
         * @throws io.kq.protocol.RejectedException NOT_READY: they are not known yet
         */
        BitSet matches(String pattern, TopicNames names);
    }

    /** Without any topic. */
    public static final TopicIndex EMPTY = new TopicIndex(HashTreePMap.empty());

    /** A topic and how many partitions it has. */
    public record Topic(UUID id, int partitionCount) {}

    /** An index without ACLs. */
    public TopicIndex(PMap<String, Topic> byName) {
        this(byName, AclRules.NONE, TopicNames.of(byName.keySet()), TopicIndex::matchAtOnce);
    }

    /** Takes as long as it takes. A coordinator uses {@link PatternMatches} instead. */
    private static BitSet matchAtOnce(String pattern, TopicNames names) {
        PatternScan scan = new PatternScan(pattern);
        if (!scan.isComplete(names)) {
            scan.advance(names, Long.MAX_VALUE);
        }
        return scan.matches();
    }

    public static TopicIndex of(Map<String, Topic> byName) {
        return new TopicIndex(HashTreePMap.from(byName));
    }

    /** This one after topics have come, changed or gone. */
    public TopicIndex with(Map<String, Topic> changed, Collection<String> removed) {
        PMap<String, Topic> next = byName.minusAll(removed).plusAll(changed);
        List<String> created =
                changed.keySet().stream().filter(name -> !byName.containsKey(name)).toList();
        return new TopicIndex(next, acls, names.with(created, next.keySet()), matcher);
    }

    /** The same topics under these ACLs. */
    public TopicIndex with(AclRules rules) {
        return new TopicIndex(byName, rules, names, matcher);
    }

    /** The same topics, matched by {@code other}. */
    public TopicIndex with(Matcher other) {
        return new TopicIndex(byName, acls, names, other);
    }

    /** A topic's partition count; 0 if it does not exist. */
    public int partitionCount(String name) {
        Topic topic = byName.get(name);
        return topic == null ? 0 : topic.partitionCount();
    }

    /** Of all topics. */
    public Set<UUID> ids() {
        return byName.values().stream().map(Topic::id).collect(Collectors.toSet());
    }

    /** The topics that {@code wanted} is about and that are here, and their partition counts. */
    public SortedMap<UUID, Integer> subscribed(Subscription wanted) {
        return subscribed(wanted, name -> true);
    }

    /** The same for a pattern that may match only the {@code visible} names. */
    SortedMap<UUID, Integer> subscribed(Subscription wanted, Predicate<String> visible) {
        return subscribed(Set.of(wanted), visible);
    }

    /** What any of them is about. */
    public SortedMap<UUID, Integer> subscribed(Set<Subscription> wanted) {
        return subscribed(wanted, name -> true);
    }

    private SortedMap<UUID, Integer> subscribed(
            Set<Subscription> wanted, Predicate<String> visible) {
        SortedMap<UUID, Integer> counts = new TreeMap<>();
        BitSet matched = new BitSet();
        for (Subscription one : wanted) {
            one.topicNames().forEach(name -> addIfExists(name, counts));
            if (!one.topicPattern().isEmpty()) {
                matched.or(matcher.matches(one.topicPattern(), names));
            }
        }
        matched.stream()
                .mapToObj(names.inOrder()::get)
                // A group that asks for everything does not mean the internal topics.
                .filter(name ->
                        !name.equals(RegistryRecord.TOPIC)
                                && !name.equals(OffsetsTopic.NAME)
                                && !name.equals(ShareStateTopic.NAME))
                .filter(visible)
                .forEach(name -> addIfExists(name, counts));
        return counts;
    }

    private void addIfExists(String name, Map<UUID, Integer> counts) {
        Topic topic = byName.get(name);
        if (topic != null) {
            counts.put(topic.id(), topic.partitionCount());
        }
    }

    /** How many names the pattern matches, some of which may be of deleted topics. */
    int matchCount(String pattern) {
        return matcher.matches(pattern, names).cardinality();
    }
}
