package io.kq.mirror.sync;

import io.kq.metadata.image.MetadataImage;
import io.kq.protocol.acl.AclBinding;
import io.kq.protocol.acl.AclPermission;
import io.kq.protocol.mirror.MirrorLink;
import io.kq.protocol.mirror.MirrorNotes;
import io.kq.protocol.mirror.MirrorNotes.Origin;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** The ACLs, credentials, memberships and quotas that a mirror has, or may have, created here. */
public final class CopiedEntries {

    private record Entry(
            String name,
            MirrorNotes.Key<Origin> note,
            Origin origin,
            Optional<Conflict> conflict,
            Runnable delete) {}

    private final Target target;

    /** In an order of deletion that never widens access. */
    private final List<Entry> entries = new ArrayList<>();

    private CopiedEntries(
            Target target,
            MetadataImage image,
            MirrorScope scope,
            Function<AclBinding, Optional<Conflict>> aclConflict) {
        this.target = target;
        AccessEntries types = new AccessEntries(target, scope);
        add(
                types.acls().withConflicts(aclConflict),
                image.acls().bindings().stream()
                        .sorted(Comparator.comparing(acl -> acl.permission() == AclPermission.DENY))
                        .toList());
        add(types.credentials(), AccessEntries.credentialsIn(image).keySet());
        add(types.memberships(), image.acls().groups().memberships());
        add(types.quotas(), AccessEntries.byKey(image.quotas().quotas()).keySet());
    }

    private <K, V> void add(EntryType<K, V> type, Collection<K> keys) {
        for (K key : keys) {
            MirrorNotes.Key<Origin> note = type.note().apply(key);
            Origin origin = target.read(note).orElse(Origin.ADOPTED);
            if (origin != Origin.ADOPTED) {
                entries.add(
                        new Entry(
                                type.name().apply(key),
                                note,
                                origin,
                                type.conflict().apply(key),
                                () -> type.write().accept(key, Optional.empty())));
            }
        }
    }

    /**
     * Reports each topic that was created here and is subject to a copied entry: the topic is
     * younger than the entry, or a version before 0.6.0 has copied it. The sync takes back only
     * what {@link MirrorScope#withdrawn} names, because applications may depend on the rest.
     */
    public static void reportOwnTopics(Round round) {
        MetadataImage image = round.image();
        TopicOwnership topics = TopicOwnership.of(round, image).withoutMoved();
        if (topics.own().isEmpty()) {
            return;
        }
        MirrorScope scope = new MirrorScope(round.target(), round.link(), image, topics, List.of());
        List<Entry> entries =
                new CopiedEntries(round.target(), image, scope, scope::conflictWithExisting)
                        .entries;
        for (String topic : topics.own()) {
            List<String> applying =
                    entries.stream()
                            .filter(entry ->
                                    entry.conflict()
                                            .filter(with -> with.topics().contains(topic))
                                            .isPresent())
                            .map(Entry::name)
                            .toList();
            if (!applying.isEmpty()) {
                round.report()
                        .differs(
                                Deviation.ACCESS,
                                "Topic:" + topic,
                                applying.get(0)
                                        + " follows the source, and affects the users of this"
                                        + " cluster's own topic '"
                                        + topic
                                        + "'."
                                        + (applying.size() > 1
                                                ? " So do " + (applying.size() - 1) + " more."
                                                : "")
                                        + " Delete here what they should not have.");
            }
        }
    }

    /** Must precede the deletion of the copies, which tell what is the mirror's. */
    public static CopiedEntries beforeDeletion(Target target) {
        MirrorLink link = target.link();
        MetadataImage image = target.image();
        MirrorScope scope =
                new MirrorScope(
                        target, link, image, TopicOwnership.atDeletion(link, image), List.of());
        return new CopiedEntries(target, image, scope, scope::conflict);
    }

    /** Deletes what nothing else needs, so that it cannot apply to a later topic. */
    public void delete(Report report) {
        List<String> staying = new ArrayList<>();
        for (Entry entry : entries) {
            if (entry.origin() == Origin.CREATED
                    && entry.conflict().isEmpty()
                    && !target.isNotedByAnotherMirror(entry.note())) {
                entry.delete().run();
            } else {
                staying.add(entry.name());
            }
        }
        if (!staying.isEmpty()) {
            report.warn(
                    staying.get(0)
                            + " stays, because this cluster may need it."
                            + (staying.size() > 1
                                    ? " So do " + (staying.size() - 1) + " more copied entries."
                                    : ""));
        }
    }
}
