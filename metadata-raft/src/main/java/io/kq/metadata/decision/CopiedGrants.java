package io.kq.metadata.decision;

import io.kq.metadata.image.MetadataImage;
import io.kq.metadata.image.TopicImage;
import io.kq.metadata.record.MetadataRecord;
import io.kq.metadata.record.MetadataRecord.AclCreated;
import io.kq.metadata.record.MetadataRecord.AclDeleted;
import io.kq.metadata.record.MetadataRecord.MirrorChanged;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.acl.AclBinding;
import io.kq.protocol.acl.AclPermission;
import io.kq.protocol.mirror.MirrorLink;
import io.kq.protocol.mirror.MirrorNote;
import io.kq.protocol.mirror.MirrorNotes;
import io.kq.protocol.mirror.MirrorNotes.Origin;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Keeps the <i>grants</i> (ALLOW ACLs) that a mirror has copied from its source cluster from
 * applying to a topic that is created locally. The batch that creates the topic replaces each such
 * grant by literal ACLs for the existing topics, so it never applies to the new one. DENY ACLs are
 * left to the mirror's periodic sync. Pure.
 */
final class CopiedGrants {

    /** The most ACL records that fit in one batch together with the topic. */
    private static final int RECORDS_MAX = 10_000;

    /**
     * The name of the operator's {@code --accept} option that lets the source's ACLs apply to this
     * cluster's own topics.
     */
    private static final String SCOPE = "scope";

    private final MirrorLink link;
    private final MetadataImage image;
    private final List<String> movedTopics;

    private CopiedGrants(MirrorLink link, MetadataImage image) {
        this.link = link;
        this.image = image;
        this.movedTopics = image.mirrors().noted(link.name(), MirrorNote.Kind.CUTOVER);
    }

    /**
     * Returns the records that must accompany the creation of a topic.
     *
     * @param copier the mirror that creates the topic, or empty for a local topic
     * @throws RejectedException FAILED_PRECONDITION if a grant cannot be narrowed
     */
    static List<MetadataRecord> withdrawFrom(
            String topic, Optional<MirrorLink> copier, MetadataImage image) {
        if (InternalTopics.isNamed(topic)) {
            return List.of();
        }
        Set<MetadataRecord> records = new LinkedHashSet<>();
        for (MirrorLink link : image.mirrors().links().values()) {
            if (!link.isFinished() && copier.filter(link::sharesAccessWith).isEmpty()) {
                records.addAll(new CopiedGrants(link, image).withdrawFrom(topic));
            }
        }
        return List.copyOf(records);
    }

    private List<MetadataRecord> withdrawFrom(String topic) {
        if (isAccepted(SCOPE) || isAccepted(SCOPE + ":" + topic)) {
            return List.of();
        }
        List<MetadataRecord> records = new ArrayList<>();
        for (AclBinding acl : image.acls().bindings()) {
            // The controller does not know which groups exist, so it cannot narrow such a grant to
            // the mirrored groups, and has to refuse.
            if (movedTopics.isEmpty() && AclPatterns.grantsAllApplications(acl) && isCopied(acl)) {
                throw refusal(topic, acl, "it would also cover the applications of that topic");
            }
            if (grants(acl, topic) && isCopied(acl) && !servesMovedApplication(acl)) {
                records.addAll(narrow(acl));
                if (records.size() > RECORDS_MAX) {
                    throw refusal(topic, acl, "too many ACLs would have to replace its grants");
                }
            }
        }
        return records;
    }

    private static boolean grants(AclBinding acl, String topic) {
        return acl.permission() == AclPermission.ALLOW && AclPatterns.matchesTopic(acl, topic);
    }

    private boolean isAccepted(String name) {
        return image.mirrors().note(link.name(), MirrorNotes.accepted(name)).isPresent();
    }

    private boolean isCopied(AclBinding acl) {
        return image.mirrors()
                .note(link.name(), MirrorNotes.acl(acl))
                .equals(Optional.of(Origin.CREATED));
    }

    /**
     * Whether the grant may be for an application whose topics have already been cut over to this
     * cluster. Such an application creates its further topics here, so it keeps the grants that it
     * had.
     */
    private boolean servesMovedApplication(AclBinding acl) {
        return !movedTopics.isEmpty()
                && image.acls().bindings().stream()
                        .filter(
                                other ->
                                        AclPatterns.mayBeSameClient(
                                                acl.principal(), other.principal()))
                        .anyMatch(
                                other ->
                                        movedTopics.stream()
                                                .anyMatch(topic -> grants(other, topic)));
    }

    /** Replaces the grant with literal ACLs, so that the existing topics keep their access. */
    private List<MetadataRecord> narrow(AclBinding acl) {
        List<MetadataRecord> records = new ArrayList<>();
        records.add(new AclDeleted(acl));
        records.add(new MirrorChanged(MirrorNotes.acl(acl).removal(link.name())));
        for (TopicImage topic : image.topics().values()) {
            AclBinding literal = AclPatterns.narrowedTo(acl, topic.name());
            if (!topic.internal()
                    && grants(acl, topic.name())
                    && !image.acls().bindings().contains(literal)) {
                records.add(new AclCreated(literal));
                records.add(
                        new MirrorChanged(
                                MirrorNotes.acl(literal).note(link.name(), Origin.CREATED)));
            }
        }
        return records;
    }

    private RejectedException refusal(String topic, AclBinding acl, String reason) {
        return new RejectedException(
                ErrorCode.FAILED_PRECONDITION,
                "Topic '"
                        + topic
                        + "' was not created: mirror '"
                        + link.name()
                        + "' has copied a grant for "
                        + acl.principal()
                        + " on "
                        + acl.type()
                        + " '"
                        + acl.name()
                        + "', and "
                        + reason
                        + ". To allow that, repeat your 'kq mirror create' command with '--replace"
                        + " --accept scope:"
                        + topic
                        + "' added. Otherwise pause the mirror, delete that ACL, create the topic,"
                        + " and resume.");
    }

    /**
     * Returns the records that copy a grant. The mirror has checked it against the topics that it
     * has seen, so it is rejected if it would affect a topic that was created since.
     */
    static List<MetadataRecord> copy(MirrorOperation.CopyGrant operation, MetadataImage image) {
        AclBinding acl = operation.acl();
        boolean overtaken =
                (AclPatterns.isForOneName(acl)
                                ? image.topic(acl.name()).stream()
                                : image.topics().values().stream())
                        .filter(topic -> !topic.internal() && !operation.hasSeen(topic))
                        .anyMatch(
                                topic ->
                                        grants(acl, topic.name())
                                                || AclPatterns.grantsAllApplications(acl));
        if (overtaken) {
            throw new RejectedException(
                    ErrorCode.FAILED_PRECONDITION,
                    "A topic that it would affect was just created here. The next sync tries"
                            + " again.");
        }
        return image.acls().bindings().contains(acl) ? List.of() : List.of(new AclCreated(acl));
    }
}
