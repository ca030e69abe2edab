package io.kq.mirror.sync;

import io.kq.broker.request.group.NamedPartition;
import io.kq.metadata.decision.AclPatterns;
import io.kq.mirror.local.LocalGroups;
import io.kq.protocol.RejectedException;
import io.kq.protocol.acl.AclBinding;
import io.kq.protocol.acl.ResourceType;
import io.kq.protocol.mirror.MirrorNote;
import io.kq.protocol.mirror.MirrorNotes;
import java.util.Collections;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Tells this cluster's own groups, transactional ids and subjects from a mirror's. It asks the
 * coordinators only when it must, and once. Blocking; one thread.
 */
final class LocalResources {

    private enum Owner {
        CLUSTER,
        MIRROR,
        /** Another mirror of the same source. */
        NEITHER
    }

    private final Target target;
    private final Predicate<String> selectedGroups;
    private final Set<String> copies;
    private final Set<String> ownTopics;
    private final Map<ResourceType, NavigableSet<String>> existing =
            new EnumMap<>(ResourceType.class);
    private final Map<String, Owner> groupOwners = new HashMap<>();

    LocalResources(
            Target target,
            Predicate<String> selectedGroups,
            Set<String> copies,
            Set<String> ownTopics) {
        this.target = target;
        this.selectedGroups = selectedGroups;
        this.copies = copies;
        this.ownTopics = ownTopics;
    }

    /** The name of one of this cluster's own that the ACL applies to. */
    Optional<String> findOwn(AclBinding acl) {
        return AclPatterns.matching(acl, existing(acl.type())).stream()
                .filter(name -> acl.type() != ResourceType.GROUP || isOwnGroup(name))
                .findFirst();
    }

    boolean isOwnGroup(String group) {
        return existing(ResourceType.GROUP).contains(group) && owner(group) == Owner.CLUSTER;
    }

    /** Unlike {@link #findOwn}, it does not count a group whose positions are unknown. */
    boolean appliesToConsumerOfOwnTopic(AclBinding acl) {
        return AclPatterns.matching(acl, existing(ResourceType.GROUP)).stream()
                .filter(this::isOwnGroup)
                .anyMatch(group -> !Collections.disjoint(ownTopics, topicsOf(group)));
    }

    /** The mirror's groups that the ACL applies to. */
    Stream<String> mirroredGroups(AclBinding acl) {
        return AclPatterns.matching(acl, existing(ResourceType.GROUP)).stream()
                .filter(group -> owner(group) == Owner.MIRROR);
    }

    private NavigableSet<String> existing(ResourceType type) {
        return existing.computeIfAbsent(type, first -> new TreeSet<>(list(type)));
    }

    private List<String> list(ResourceType type) {
        return switch (type) {
            case GROUP -> target.local().groups().ids();
            case TRANSACTIONAL_ID -> target.local().groups().transactionalIds();
            case SUBJECT ->
                    hasOnlyCopiedSubjects()
                            ? List.of()
                            : target.local().registry().state().subjects("").toList();
            default -> List.of();
        };
    }

    private boolean hasOnlyCopiedSubjects() {
        return target.has(MirrorNotes.REGISTRY_WAS_EMPTY)
                && !target.has(MirrorNotes.REGISTRY_SHARED)
                && target.noted(MirrorNote.Kind.CUTOVER).isEmpty();
    }

    private Owner owner(String group) {
        return groupOwners.computeIfAbsent(group, this::findOwner);
    }

    /** A mirror creates a group only with positions, so a group without any is not its own. */
    private Owner findOwner(String group) {
        List<String> topics = selectedGroups.test(group) ? topicsOf(group) : List.of();
        if (topics.isEmpty() || !Collections.disjoint(ownTopics, topics)) {
            return Owner.CLUSTER;
        }
        return Collections.disjoint(copies, topics) ? Owner.NEITHER : Owner.MIRROR;
    }

    private List<String> topicsOf(String group) {
        LocalGroups groups = target.local().groups();
        try {
            List<String> consumed =
                    groups.offsets(group).stream().map(at -> at.partition().topic()).toList();
            return consumed.isEmpty()
                    ? groups.queuePositions(group).keySet().stream()
                            .map(NamedPartition::topic)
                            .toList()
                    : consumed;
        } catch (RejectedException unavailable) {
            // It counts as this cluster's own for one round, which holds back no other ACL.
            return List.of();
        }
    }
}
