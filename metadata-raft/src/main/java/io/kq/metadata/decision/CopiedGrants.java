package io.kq.metadata.decision;

import io.kq.metadata.decision.OwnApplications.Overlap;
import io.kq.metadata.image.ImageTransition;
import io.kq.metadata.image.MetadataImage;
import io.kq.metadata.image.TopicImage;
import io.kq.metadata.record.Capability;
import io.kq.metadata.record.MembershipChanged;
import io.kq.metadata.record.MetadataRecord;
import io.kq.metadata.record.MetadataRecord.AclCreated;
import io.kq.metadata.record.MetadataRecord.AclDeleted;
import io.kq.metadata.record.MetadataRecord.MirrorChanged;
import io.kq.metadata.record.MetadataRecord.ScramCredentialChanged;
import io.kq.metadata.record.MetadataRecord.TopicCreated;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.acl.AclBinding;
import io.kq.protocol.acl.AclPermission;
import io.kq.protocol.acl.ResourceType;
import io.kq.protocol.acl.UserMembership;
import io.kq.protocol.mirror.MirrorLink;
import io.kq.protocol.mirror.MirrorNote;
import io.kq.protocol.mirror.MirrorNotes;
import io.kq.protocol.mirror.MirrorNotes.Origin;
import io.kq.protocol.scram.ScramCredential;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;

/**
 * Keeps the <i>grants</i> (ALLOW ACLs), memberships and credentials that a mirror has copied from
 * applying to an {@linkplain OwnApplications application of this cluster's own} that is added
 * later. The batch that creates a topic replaces each copied grant on its name by literal ACLs for
 * the existing topics. Any other overlap is refused: the controller does not know which groups and
 * transactional ids exist, and deleting the entry could lock out an administrator or the source's
 * applications. DENY ACLs are left to the mirror's periodic sync. Pure.
 */
public final class CopiedGrants {

    /** The most ACL records that fit in one batch together with the topic. */
    private static final int RECORDS_MAX = 10_000;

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
     * @throws RejectedException FAILED_PRECONDITION if a copied entry would still apply to it
     */
    static List<MetadataRecord> withdrawFrom(
            TopicCreated topic, Optional<MirrorLink> copier, MetadataImage image) {
        if (topic.internal()) {
            return List.of();
        }
        Set<MetadataRecord> records = new LinkedHashSet<>();
        for (CopiedGrants grants : ofRunningMirrors(image)) {
            if (copier.filter(grants.link::sharesAccessWith).isEmpty()) {
                grants.requireNoNewOverlap(List.of(topic));
                records.addAll(grants.withdrawFrom(topic.name()));
            }
        }
        return List.copyOf(records);
    }

    /**
     * Checks a change to ACLs or memberships. Denials and removals are never refused.
     *
     * @throws RejectedException FAILED_PRECONDITION if it brings a user of an own topic, or one of
     *     its names, under a copied entry
     */
    public static void check(List<MetadataRecord> change, MetadataImage image) {
        for (CopiedGrants grants : ofRunningMirrors(image)) {
            List<MetadataRecord> added = change.stream().filter(grants::mayAddOwnUse).toList();
            if (!added.isEmpty()) {
                grants.requireNoNewOverlap(added);
            }
        }
    }

    /** The mirror notes each ACL before it writes it, so its own writes skip the costly check. */
    private boolean mayAddOwnUse(MetadataRecord record) {
        if (record instanceof AclCreated created) {
            return created.binding().permission() == AclPermission.ALLOW
                    && image.mirrors().note(link.name(), noteOf(created)).isEmpty();
        }
        return record instanceof MembershipChanged member && member.present();
    }

    /** Below that level, no entry is known to be copied, and no refusal could be overridden. */
    private static List<CopiedGrants> ofRunningMirrors(MetadataImage image) {
        return image.mirrors().links().values().stream()
                .filter(link -> !link.isFinished())
                .filter(link -> image.cluster().supports(Capability.MIRROR_ACCESS_DECISIONS))
                .map(link -> new CopiedGrants(link, image))
                .toList();
    }

    private void requireNoNewOverlap(List<MetadataRecord> change) {
        OwnApplications after =
                OwnApplications.of(link, ImageTransition.applyStrictly(image, change).after());
        if (after.isEmpty()) {
            return;
        }
        OwnApplications before = OwnApplications.of(link, image);
        // After a cutover, a new topic may be that of an application that has moved here.
        OwnApplications added =
                (movedTopics.isEmpty() ? after : after.withoutTopics()).since(before);
        if (added.isEmpty()) {
            return;
        }
        for (MetadataRecord entry : entries()) {
            Optional<Overlap> overlap = added.overlap(entry);
            if (overlap.isPresent() && forbidsOverlap(entry, before)) {
                throw refusal(entry, overlap.get(), "");
            }
        }
    }

    private boolean forbidsOverlap(MetadataRecord entry, OwnApplications before) {
        return switch (image.mirrors().note(link.name(), noteOf(entry)).orElse(Origin.ADOPTED)) {
            case ADOPTED -> false;
            // A grant on topics is narrowed instead.
            case CREATED ->
                    !(entry instanceof AclCreated acl
                            && acl.binding().type() == ResourceType.TOPIC);
            // It may be this cluster's own, so it is not narrowed. If applications already run
            // under it, health reports that, and they must not start to fail with the upgrade.
            case UNKNOWN -> before.overlap(entry).isEmpty();
        };
    }

    /** All grants, memberships and credentials, as the records that create them. */
    private List<MetadataRecord> entries() {
        List<MetadataRecord> entries = new ArrayList<>();
        image.acls().bindings().stream()
                .filter(acl -> acl.permission() == AclPermission.ALLOW)
                .forEach(acl -> entries.add(new AclCreated(acl)));
        for (UserMembership one : image.acls().groups().memberships()) {
            entries.add(new MembershipChanged(one, true));
        }
        for (String user : image.users().byName().keySet()) {
            for (ScramCredential one : image.users().of(user).values()) {
                entries.add(ScramCredentialChanged.of(user, one));
            }
        }
        return entries;
    }

    private static MirrorNotes.Key<Origin> noteOf(MetadataRecord entry) {
        if (entry instanceof ScramCredentialChanged login) {
            return MirrorNotes.credential(login.user(), login.mechanism());
        }
        return entry instanceof MembershipChanged member
                ? MirrorNotes.membership(member.membership())
                : MirrorNotes.acl(((AclCreated) entry).binding());
    }

    private List<MetadataRecord> withdrawFrom(String topic) {
        if (OwnApplications.isInScope(topic, link, image)) {
            return List.of();
        }
        List<MetadataRecord> records = new ArrayList<>();
        for (AclBinding acl : image.acls().bindings()) {
            if (grants(acl, topic) && isCopied(acl) && !servesMovedApplication(acl)) {
                records.addAll(narrow(acl));
                if (records.size() > RECORDS_MAX) {
                    throw refusal(
                            new AclCreated(acl),
                            new Overlap(topic, "the records of"),
                            " Too many literal ACLs would have to replace it.");
                }
            }
        }
        return Collections.unmodifiableList(records);
    }

    private static boolean grants(AclBinding acl, String topic) {
        return acl.permission() == AclPermission.ALLOW && AclPatterns.matchesTopic(acl, topic);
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
                        .filter(other ->
                                AclPatterns.mayBeSameClient(acl.principal(), other.principal()))
                        .anyMatch(other ->
                                movedTopics.stream().anyMatch(topic -> grants(other, topic)));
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

    private RejectedException refusal(MetadataRecord entry, Overlap overlap, String detail) {
        return new RejectedException(
                ErrorCode.FAILED_PRECONDITION,
                String.format(
                        Locale.ROOT,
                        "Mirror '%s' has copied %s, which would apply to %s this cluster's own"
                                + " topic '%s'.%s To allow that, repeat your 'kq mirror create'"
                                + " command with '--replace --accept scope:%s' added. Otherwise"
                                + " pause the mirror, delete that entry, repeat this"
                                + " request, and resume.",
                        link.name(),
                        describe(entry),
                        overlap.what(),
                        overlap.topic(),
                        detail,
                        overlap.topic()));
    }

    private static String describe(MetadataRecord entry) {
        if (entry instanceof AclCreated created) {
            AclBinding acl = created.binding();
            return String.format(
                    Locale.ROOT,
                    "a grant of %s for %s on %s %s '%s'",
                    acl.operation(),
                    acl.principal(),
                    acl.pattern(),
                    acl.type(),
                    acl.name());
        }
        if (entry instanceof MembershipChanged member) {
            UserMembership one = member.membership();
            return "the membership of user '" + one.user() + "' in group '" + one.group() + "'";
        }
        return "the password of user '" + ((ScramCredentialChanged) entry).user() + "'";
    }

    /**
     * Returns the records that copy an entry. The mirror has checked it against the metadata that
     * it has seen, so it is rejected if it would apply to an application that was added since.
     */
    static List<MetadataRecord> copy(MirrorOperation.CopyAccess operation, MetadataImage image) {
        MirrorLink link = image.mirrors().require(operation.mirror());
        MetadataRecord entry = operation.entry();
        OwnApplications own = OwnApplications.of(link, image);
        if (own.overlap(entry).isPresent()
                && own.since(OwnApplications.of(link, operation.seen()))
                        .overlap(entry)
                        .isPresent()) {
            throw new RejectedException(
                    ErrorCode.FAILED_PRECONDITION,
                    "An application that it would affect was just added here. The next sync tries"
                            + " again.");
        }
        return exists(entry, image) ? List.of() : List.of(entry);
    }

    private static boolean exists(MetadataRecord entry, MetadataImage image) {
        if (entry instanceof ScramCredentialChanged login) {
            ScramCredential stored = image.users().of(login.user()).get(login.mechanism());
            return login.credential().equals(Optional.ofNullable(stored));
        }
        return entry instanceof MembershipChanged member
                ? image.acls().groups().memberships().contains(member.membership())
                : image.acls().bindings().contains(((AclCreated) entry).binding());
    }
}
