package io.kq.mirror.sync;

import static io.kq.mirror.sync.OwnedEntries.present;

import io.kq.metadata.decision.AlterMemberships;
import io.kq.metadata.decision.MetadataOperation.AlterQuotas;
import io.kq.metadata.decision.MetadataOperation.CreateAcls;
import io.kq.metadata.decision.MetadataOperation.DeleteAcls;
import io.kq.metadata.image.TopicImage;
import io.kq.mirror.source.SourceAcls;
import io.kq.mirror.source.SourceCluster;
import io.kq.mirror.source.SourceException;
import io.kq.protocol.acl.AclBinding;
import io.kq.protocol.acl.AclFilter;
import io.kq.protocol.acl.AclPermission;
import io.kq.protocol.acl.NameFilter;
import io.kq.protocol.acl.PatternType;
import io.kq.protocol.acl.ResourceType;
import io.kq.protocol.acl.UserMembership;
import io.kq.protocol.mirror.MirrorNote;
import io.kq.protocol.mirror.MirrorNotes;
import io.kq.protocol.quota.Quota;
import io.kq.protocol.quota.QuotaEntity;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Follows the source's ACLs, user groups and quotas. */
record AccessSync(Round round, Takeover takeover) {

    private record QuotaKey(QuotaEntity entity, String name) {}

    /**
     * Denials and memberships come before any ACL that allows, and denials go last.
     *
     * @param withSubjects also follows the ACLs on subjects, which need a kq source's export
     * @return whether all denials are in effect here
     */
    boolean acls(boolean withSubjects) {
        // A fence may be added or removed while the ACLs are read.
        Set<String> fenced = round.target().noted(MirrorNote.Kind.FENCE);
        SourceAcls acls = round.reads().acls().orElse(null);
        fenced.addAll(round.target().noted(MirrorNote.Kind.FENCE));
        if (round.local().enforcesAcls() && (acls == null || acls.bindings().isEmpty())) {
            round.report()
                    .warn(
                            "The source shows no ACLs. IAM policies and Confluent's roles are not"
                                    + " copied.");
        }
        if (acls == null) {
            return true;
        }
        acls.unsupported().forEach(acl -> round.report().differs("kq cannot store the ACL " + acl));
        Set<AclBinding> source = new HashSet<>(acls.bindings());
        fenced.forEach(topic -> source.remove(SourceAcls.fence(topic)));
        boolean hasGroups = source.stream().anyMatch(acl -> acl.principal().isGroup());
        boolean denied =
                follow(
                        entries(source, acl -> acl.type() != ResourceType.SUBJECT),
                        () -> (!hasGroups || memberships()) && !acls.lacksDenial());
        if (withSubjects) {
            round.attempt(
                    "The ACLs on subjects",
                    () ->
                            round.reads()
                                    .exported()
                                    .ifPresent(
                                            rules ->
                                                    follow(
                                                            entries(
                                                                    rules.acls(),
                                                                    acl ->
                                                                            acl.type()
                                                                                    == ResourceType
                                                                                            .SUBJECT),
                                                            this::memberships)));
        }
        return denied;
    }

    private boolean follow(
            OwnedEntries<AclBinding, Boolean> entries, BooleanSupplier beforeAllowing) {
        Predicate<AclBinding> denial = acl -> acl.permission() == AclPermission.DENY;
        entries.adopt(takenOver());
        boolean denied = entries.copy(denial) && beforeAllowing.getAsBoolean();
        if (denied) {
            entries.copy(denial.negate());
        }
        if (entries.prune(denial.negate()) && denied) {
            entries.prune(denial.and(onlyForMovedTopics().negate()));
        }
        return denied;
    }

    private OwnedEntries<AclBinding, Boolean> entries(
            Collection<AclBinding> source, Predicate<AclBinding> types) {
        Set<AclBinding> local = round.target().image().acls().bindings();
        Predicate<AclBinding> onlyForKeptTopics = onlyForKeptTopics();
        Predicate<AclBinding> selected =
                selection()
                        .and(acl -> !fencesPromotedTopic(acl))
                        .and(acl -> !local.contains(acl) || !onlyForKeptTopics.test(acl));
        // Narrower filters do not revoke what the source still allows.
        Predicate<AclBinding> wanted =
                acl ->
                        (local.contains(acl) && round.target().has(MirrorNotes.acl(acl)))
                                || selected.test(acl);
        return new OwnedEntries<>(
                round,
                present(source.stream().filter(types.and(wanted))),
                present(local.stream().filter(types)),
                MirrorNotes::acl,
                AccessSync::name,
                this::write);
    }

    /** An earlier mirror's fence would stop the producers that have moved here. */
    private boolean fencesPromotedTopic(AclBinding acl) {
        return round.target()
                        .image()
                        .topic(acl.name())
                        .flatMap(TopicImage::mirror)
                        .filter(topic -> !topic.isReadOnly())
                        .isPresent()
                && acl.equals(SourceAcls.fence(acl.name()));
    }

    /** Never an ACL that decides on a topic which stays this cluster's own. */
    private Predicate<AclBinding> takenOver() {
        if (takeover == Takeover.NONE) {
            return acl -> false;
        }
        Set<String> copied = copiedTopics();
        List<String> kept = localTopicsExcept(copied);
        return acl ->
                acl.type() == ResourceType.TOPIC
                        ? !appliesToAny(acl, kept)
                                && (takeover == Takeover.ALL || appliesToAny(acl, copied))
                        : takeover == Takeover.ALL;
    }

    /** Such an ACL must outlast the source's equal one, as after an earlier migration's cleanup. */
    private Predicate<AclBinding> onlyForKeptTopics() {
        Set<String> copied = copiedTopics();
        List<String> kept = localTopicsExcept(copied);
        return acl -> appliesToAny(acl, kept) && !appliesToAny(acl, copied);
    }

    /** A cleanup on the source must not lift the denials of topics that have had their cutover. */
    private Predicate<AclBinding> onlyForMovedTopics() {
        Set<String> moved = round.target().noted(MirrorNote.Kind.CUTOVER);
        List<String> copies =
                round.target().readOnlyTopics(List.of()).stream().map(TopicImage::name).toList();
        return acl ->
                appliesToAny(acl, moved) && !appliesToAny(acl, copies) && !fencesPromotedTopic(acl);
    }

    private Set<String> copiedTopics() {
        return new TopicSync(round)
                .selected().stream().map(SourceCluster.Topic::name).collect(Collectors.toSet());
    }

    private List<String> localTopicsExcept(Set<String> copied) {
        return round.target().image().topics().values().stream()
                .filter(topic -> !topic.internal() && !copied.contains(topic.name()))
                .map(TopicImage::name)
                .toList();
    }

    private static boolean appliesToAny(AclBinding acl, Collection<String> topics) {
        return topics.stream()
                .anyMatch(
                        topic ->
                                AclFilter.of(ResourceType.TOPIC, topic, NameFilter.MATCH)
                                        .test(acl));
    }

    /** Returns false if a member may escape its group's denials. */
    private boolean memberships() {
        try {
            return round.reads()
                    .exported()
                    .map(rules -> memberships(rules.memberships()))
                    .orElse(true);
        } catch (SourceException e) {
            round.report().differs("The user groups cannot be copied: " + e.getMessage());
            return false;
        }
    }

    private boolean memberships(List<UserMembership> source) {
        return new OwnedEntries<UserMembership, Boolean>(
                        round,
                        present(source.stream()),
                        present(round.target().image().acls().groups().memberships().stream()),
                        MirrorNotes::membership,
                        one ->
                                "The membership of user '"
                                        + one.user()
                                        + "' in group '"
                                        + one.group()
                                        + "'",
                        this::writeMembership)
                .sync(one -> takeover == Takeover.ALL);
    }

    private void writeMembership(UserMembership one, Optional<Boolean> present) {
        round.target()
                .submit(
                        present.isPresent()
                                ? new AlterMemberships(List.of(one), List.of(), false)
                                : new AlterMemberships(List.of(), List.of(one), false));
    }

    /** Lets the sync delete the fence that the other cluster's promotion has left on a topic. */
    static void adoptFence(Target target, String topic) {
        if (target.image().acls().bindings().contains(SourceAcls.fence(topic))) {
            target.note(List.of(MirrorNotes.acl(SourceAcls.fence(topic))));
        }
    }

    private static String name(AclBinding acl) {
        return String.format(
                Locale.ROOT,
                "The ACL %s %s %s on %s %s '%s' from %s",
                acl.permission(),
                acl.principal(),
                acl.operation(),
                acl.pattern(),
                acl.type(),
                acl.name(),
                acl.host());
    }

    /** Leaves out what is allowed on single topics and groups that the mirror does not copy. */
    private Predicate<AclBinding> selection() {
        Names topics = Names.topics(round.link().selection());
        Names groups = Names.groups(round.link().selection());
        Set<String> copied =
                round.target().topics().stream().map(TopicImage::name).collect(Collectors.toSet());
        return acl ->
                acl.permission() == AclPermission.DENY
                        || acl.pattern() != PatternType.LITERAL
                        || acl.name().equals("*")
                        || switch (acl.type()) {
                            case TOPIC -> topics.test(acl.name()) || copied.contains(acl.name());
                            case GROUP -> groups.test(acl.name());
                            default -> true;
                        };
    }

    private void write(AclBinding acl, Optional<Boolean> present) {
        if (present.isPresent()) {
            round.target().submit(new CreateAcls(List.of(acl), false));
            return;
        }
        NameFilter names =
                acl.pattern() == PatternType.LITERAL ? NameFilter.LITERAL : NameFilter.PREFIXED;
        AclFilter exact =
                AclFilter.of(acl.type(), acl.name(), names)
                        .with(acl.principal())
                        .with(acl.operation())
                        .with(acl.permission())
                        .withHost(acl.host());
        round.target().submit(new DeleteAcls(List.of(exact), false));
    }

    void quotas() {
        Map<QuotaKey, Double> source =
                byKey(round.source().admin().quotas(round.report()::warn).stream());
        new OwnedEntries<QuotaKey, Double>(
                        round,
                        source,
                        byKey(round.target().image().quotas().quotas()),
                        key -> MirrorNotes.quota(key.entity(), key.name()),
                        key -> "The quota " + key.name() + " of " + key.entity(),
                        (key, value) ->
                                round.target()
                                        .submit(
                                                new AlterQuotas(
                                                        key.entity(),
                                                        Map.of(key.name(), value),
                                                        false)))
                .sync(key -> takeover.covers(source.containsKey(key)));
    }

    private static Map<QuotaKey, Double> byKey(Stream<Quota> quotas) {
        return quotas.collect(
                Collectors.toMap(
                        quota -> new QuotaKey(quota.entity(), quota.name()), Quota::value));
    }
}
