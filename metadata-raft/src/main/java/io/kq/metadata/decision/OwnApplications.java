package io.kq.metadata.decision;

import io.kq.metadata.image.MetadataImage;
import io.kq.metadata.image.TopicImage;
import io.kq.metadata.record.MembershipChanged;
import io.kq.metadata.record.MetadataRecord;
import io.kq.metadata.record.MetadataRecord.AclCreated;
import io.kq.metadata.record.MetadataRecord.ScramCredentialChanged;
import io.kq.protocol.acl.AclBinding;
import io.kq.protocol.acl.AclOperation;
import io.kq.protocol.acl.AclPermission;
import io.kq.protocol.acl.Principal;
import io.kq.protocol.acl.ResourceType;
import io.kq.protocol.acl.UserMembership;
import io.kq.protocol.mirror.MirrorLink;
import io.kq.protocol.mirror.MirrorNote;
import io.kq.protocol.mirror.MirrorNotes;
import java.util.HashMap;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;

/**
 * The applications of this cluster's own, as far as the metadata shows them, from the view of one
 * mirror. Applications that have moved here from the mirror's source are not among them. Pure.
 *
 * @param topics those that did not come from the source, and have no accepted scope
 * @param users the principals that an ACL of this cluster's own allows to use or administer such a
 *     topic, each with one of the topics
 * @param names the ACLs that give those users a group, transactional id or subject, likewise
 */
record OwnApplications(
        NavigableSet<String> topics, Map<Principal, String> users, Map<AclBinding, String> names) {

    /** The {@code --accept} name that lets the source's rules apply to this cluster's topics. */
    private static final String SCOPE = "scope";

    /**
     * What a copied entry would apply to.
     *
     * @param what completes "it would apply to"
     */
    record Overlap(String topic, String what) {}

    static OwnApplications of(MirrorLink link, MetadataImage image) {
        NavigableSet<String> moved =
                new TreeSet<>(image.mirrors().noted(link.name(), MirrorNote.Kind.CUTOVER));
        NavigableSet<String> topics = new TreeSet<>();
        for (TopicImage topic : image.topics().values()) {
            if (!topic.internal()
                    && !isCopy(topic, link, image)
                    && !moved.contains(topic.name())
                    && !isInScope(topic.name(), link, image)) {
                topics.add(topic.name());
            }
        }
        if (topics.isEmpty()) {
            return new OwnApplications(topics, Map.of(), Map.of());
        }

        // Tested last, because a cluster can have many ACLs, and a note's key is costly to build.
        Predicate<AclBinding> isLocal =
                acl -> image.mirrors().note(link.name(), MirrorNotes.acl(acl)).isEmpty();
        Map<Principal, String> users = usersOf(topics, isLocal, image);
        users.keySet()
                .removeAll(usersOf(moved, acl -> acl.type() == ResourceType.TOPIC, image).keySet());

        Map<Principal, String> sets = setsContaining(users, image);
        Map<AclBinding, String> names = new TreeMap<>();
        for (AclBinding acl : image.acls().bindings()) {
            topicOf(acl.principal(), users)
                    .or(() -> Optional.ofNullable(sets.get(acl.principal())))
                    .filter(topic -> AclPatterns.assignsName(acl) && isLocal.test(acl))
                    .ifPresent(topic -> names.put(acl, topic));
        }
        return new OwnApplications(topics, users, names);
    }

    /** Whether the operator lets the source's rules apply to this topic. */
    static boolean isInScope(String topic, MirrorLink link, MetadataImage image) {
        return image.mirrors().note(link.name(), MirrorNotes.accepted(SCOPE)).isPresent()
                || image.mirrors()
                        .note(link.name(), MirrorNotes.accepted(SCOPE + ":" + topic))
                        .isPresent();
    }

    private static boolean isCopy(TopicImage topic, MirrorLink link, MetadataImage image) {
        return topic.isReadOnly()
                && link.sharesAccessWith(
                        image.mirrors().require(topic.mirror().orElseThrow().mirror()));
    }

    private static Map<Principal, String> usersOf(
            NavigableSet<String> topics, Predicate<AclBinding> counts, MetadataImage image) {
        Map<Principal, String> users = new HashMap<>();
        for (AclBinding acl : image.acls().bindings()) {
            if (acl.permission() == AclPermission.ALLOW && !users.containsKey(acl.principal())) {
                firstCovered(acl, topics)
                        .filter(topic -> counts.test(acl))
                        .ifPresent(topic -> users.put(acl.principal(), topic));
            }
        }
        for (UserMembership one : image.acls().groups().memberships()) {
            String topic = users.get(Principal.group(one.group()));
            if (topic != null) {
                users.putIfAbsent(new Principal(one.user()), topic);
            }
        }
        return users;
    }

    /** The user groups, and {@code User:*}, through which one of the users can get a name. */
    private static Map<Principal, String> setsContaining(
            Map<Principal, String> users, MetadataImage image) {
        Map<Principal, String> sets = new HashMap<>();
        users.values().stream()
                .min(String::compareTo)
                .ifPresent(topic -> sets.put(Principal.ANYBODY, topic));
        for (UserMembership one : image.acls().groups().memberships()) {
            topicOf(new Principal(one.user()), users)
                    .ifPresent(topic -> sets.putIfAbsent(Principal.group(one.group()), topic));
        }
        return sets;
    }

    /** IdempotentWrite is useless without a right on a topic. */
    private static Optional<String> firstCovered(AclBinding grant, NavigableSet<String> topics) {
        if (grant.type() == ResourceType.TOPIC) {
            return AclPatterns.matching(grant, topics).stream().findFirst();
        }
        return grant.type() == ResourceType.CLUSTER
                        && grant.operation() != AclOperation.IDEMPOTENT_WRITE
                ? topics.stream().findFirst()
                : Optional.empty();
    }

    private static Optional<String> topicOf(Principal who, Map<Principal, String> users) {
        return Optional.ofNullable(users.getOrDefault(who, users.get(Principal.ANYBODY)));
    }

    boolean isEmpty() {
        return topics.isEmpty() && users.isEmpty() && names.isEmpty();
    }

    /** Returns the topics, users and names that {@code earlier} lacks. */
    OwnApplications since(OwnApplications earlier) {
        OwnApplications added =
                new OwnApplications(
                        new TreeSet<>(topics), new HashMap<>(users), new TreeMap<>(names));
        added.topics.removeAll(earlier.topics);
        added.users.keySet().removeAll(earlier.users.keySet());
        added.names.keySet().removeAll(earlier.names.keySet());
        return added;
    }

    OwnApplications withoutTopics() {
        return new OwnApplications(new TreeSet<>(), users, names);
    }

    /** Takes the record that creates an ALLOW ACL, a membership or a credential. */
    Optional<Overlap> overlap(MetadataRecord entry) {
        if (entry instanceof AclCreated created) {
            return overlap(created.binding());
        }
        Principal who =
                entry instanceof MembershipChanged member
                        ? Principal.group(member.membership().group())
                        : new Principal(((ScramCredentialChanged) entry).user());
        return topicOf(who, users).map(topic -> new Overlap(topic, who + ", who has rights on"));
    }

    private Optional<Overlap> overlap(AclBinding grant) {
        Optional<String> topic =
                AclPatterns.grantsAllApplications(grant)
                        ? topics.stream().findFirst()
                        : firstCovered(grant, topics);
        if (topic.isPresent()) {
            return Optional.of(new Overlap(topic.get(), "the applications of"));
        }
        if (grant.type() == ResourceType.TOPIC) {
            // Most grants are on topics, and none of those overlaps one of the names.
            return Optional.empty();
        }
        for (Map.Entry<AclBinding, String> one : names.entrySet()) {
            AclBinding own = one.getKey();
            if (AclPatterns.overlap(grant, own) && !own.principal().equals(grant.principal())) {
                String name = own.type() + " '" + own.name() + "' of " + own.principal();
                return Optional.of(new Overlap(one.getValue(), name + ", who has rights on"));
            }
        }
        return Optional.empty();
    }
}
