package io.kq.mirror.sync;

import static io.kq.mirror.sync.OwnedEntries.present;

import io.kq.metadata.decision.AclPatterns;
import io.kq.metadata.record.Capability;
import io.kq.mirror.source.SourceAcls;
import io.kq.mirror.source.SourceException;
import io.kq.mirror.sync.AccessEntries.QuotaKey;
import io.kq.protocol.acl.AclBinding;
import io.kq.protocol.acl.AclPermission;
import io.kq.protocol.acl.Principal;
import io.kq.protocol.acl.ResourceType;
import io.kq.protocol.acl.UserMembership;
import io.kq.protocol.mirror.MirrorNotes;
import io.kq.protocol.mirror.MirrorSelection.Part;
import io.kq.protocol.quota.Quota;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Follows the source's ACLs, user groups and quotas, within the {@link MirrorScope}. */
record AccessSync(Round round, Takeover takeover) {

    private static final Predicate<AclBinding> ON_SUBJECT =
            acl -> acl.type() == ResourceType.SUBJECT;
    private static final Predicate<AclBinding> DENIAL =
            acl -> acl.permission() == AclPermission.DENY;

    /**
     * Denials and memberships come before any ACL that allows, and denials go last.
     *
     * @param withSubjects also follows the ACLs on subjects, which need a kq source's export
     * @return whether all denials are in effect here
     */
    boolean acls(boolean withSubjects) {
        // A fence may be added or removed while the ACLs are read.
        Set<AclBinding> fences = round.fences();
        SourceAcls acls = round.reads().acls().orElse(null);
        fences.addAll(round.fences());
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
        Set<AclBinding> source = new TreeSet<>(acls.bindings());
        source.removeAll(fences);
        boolean hasGroups = source.stream().anyMatch(acl -> acl.principal().isGroup());
        boolean denied =
                follow(
                        source,
                        ON_SUBJECT.negate(),
                        () -> (!hasGroups || memberships(source)) && !acls.lacksDenial());
        if (withSubjects) {
            round.attempt("The ACLs on subjects", this::subjectAcls);
        }
        return denied;
    }

    private void subjectAcls() {
        round.reads()
                .exported()
                .ifPresent(
                        rules -> follow(rules.acls(), ON_SUBJECT, () -> memberships(rules.acls())));
    }

    private boolean follow(
            Collection<AclBinding> source,
            Predicate<AclBinding> types,
            BooleanSupplier beforeAllowing) {
        MirrorScope scope = MirrorScope.of(round, source);
        Set<AclBinding> local = round.image().acls().bindings();
        Set<AclBinding> withdrawn = scope.withdrawn();
        Set<AclBinding> narrowed =
                narrowed(
                        source.stream()
                                .filter(types)
                                .filter(acl -> !local.contains(acl) || withdrawn.contains(acl))
                                .toList(),
                        scope);
        // An existing pattern that applies to the copies follows the source, as after an import.
        Predicate<AclBinding> included =
                acl ->
                        narrowed.contains(acl)
                                || scope.includes(acl)
                                || (local.contains(acl) && scope.appliesToCopies(acl));
        OwnedEntries<AclBinding, Boolean> entries =
                new OwnedEntries<>(
                        round,
                        new AccessEntries(round.target(), scope)
                                .acls()
                                .including(included)
                                .withConflicts(acl ->
                                        withdrawn.contains(acl)
                                                ? Optional.empty()
                                                : scope.conflict(acl)),
                        present(
                                Stream.concat(source.stream().filter(types), narrowed.stream())
                                        .filter(acl -> !withdrawn.contains(acl))),
                        present(local.stream().filter(types)));

        entries.adopt(acl -> isTakenOver(acl, scope));
        boolean denied = entries.copy(DENIAL) && beforeAllowing.getAsBoolean();
        if (denied) {
            entries.copy(DENIAL.negate());
        }
        // A grant that had to stay must keep the denials that restrict it.
        if (entries.prune(DENIAL.negate()) && denied) {
            List<AclBinding> staying = entries.waiting().stream().filter(local::contains).toList();
            entries.prune(DENIAL.and(denial -> !restrictsAny(denial, staying)));
        }
        return denied;
    }

    private static boolean restrictsAny(AclBinding denial, List<AclBinding> grants) {
        return grants.stream().anyMatch(grant -> AclPatterns.mayRestrict(denial, grant));
    }

    /** Replaces each pattern that reaches too far by a literal ACL for each copy that it covers. */
    private Set<AclBinding> narrowed(List<AclBinding> missing, MirrorScope scope) {
        Set<AclBinding> literals = new HashSet<>();
        List<AclBinding> replaced = new ArrayList<>();
        for (AclBinding acl : missing) {
            if (AclPatterns.isForOneName(acl)
                    || (scope.includes(acl) && scope.conflict(acl).isEmpty())) {
                continue;
            }
            List<AclBinding> parts =
                    Stream.concat(scope.copiesMatchedBy(acl), groupsNarrowedEarlier(acl))
                            .filter(name -> !name.equals(AclBinding.ANY_NAME))
                            .map(name -> AclPatterns.narrowedTo(acl, name))
                            .toList();
            if (!parts.isEmpty()) {
                replaced.add(acl);
                literals.addAll(parts);
            }
        }
        if (!replaced.isEmpty()) {
            round.report()
                    .warn(
                            replaced.size()
                                    + " pattern(s) of the source reach beyond this mirror, such as"
                                    + " the "
                                    + AccessEntries.describe(replaced.get(0))
                                    + ". Here they become literal ACLs on its topics and groups.");
        }
        return literals;
    }

    /** A group keeps its ACLs while its positions are unavailable, or deleted by a resync. */
    private Stream<String> groupsNarrowedEarlier(AclBinding pattern) {
        if (pattern.type() != ResourceType.GROUP) {
            return Stream.empty();
        }
        return round.image().acls().bindings().stream()
                .filter(acl -> AclPatterns.matches(pattern, acl.name()))
                .filter(acl -> acl.equals(AclPatterns.narrowedTo(pattern, acl.name())))
                .filter(acl -> round.target().has(MirrorNotes.acl(acl)))
                .map(AclBinding::name);
    }

    private boolean isTakenOver(AclBinding acl, MirrorScope scope) {
        return takeover != Takeover.NONE
                && ((takeover == Takeover.ALL && scope.isWholeCluster())
                        || scope.appliesToCopies(acl));
    }

    /** Returns false if a member may escape its group's denials. */
    private boolean memberships(Collection<AclBinding> acls) {
        try {
            return round.reads()
                    .exported()
                    .map(rules -> memberships(rules.memberships(), acls))
                    .orElse(true);
        } catch (SourceException e) {
            round.report().differs("The user groups cannot be copied: " + e.getMessage());
            return false;
        }
    }

    private boolean memberships(List<UserMembership> source, Collection<AclBinding> acls) {
        MirrorScope scope = MirrorScope.of(round, acls);
        Set<UserMembership> local = round.image().acls().groups().memberships();
        OwnedEntries<UserMembership, Boolean> entries =
                new OwnedEntries<>(
                        round,
                        new AccessEntries(round.target(), scope).memberships(),
                        present(source.stream()),
                        present(local.stream()));
        boolean synced = entries.sync(one -> takeover == Takeover.ALL);
        Set<Principal> incomplete =
                entries.waiting().stream()
                        .filter(one -> !local.contains(one))
                        .map(one -> Principal.group(one.group()))
                        .collect(Collectors.toSet());
        Optional<AclBinding> escaped =
                acls.stream()
                        .filter(DENIAL.and(acl -> incomplete.contains(acl.principal())))
                        .filter(scope::appliesToCopies)
                        .findFirst();
        escaped.ifPresent(acl ->
                round.report()
                        .differs(
                                "The source has denials for "
                                        + acl.principal()
                                        + ", which lacks members here and also decides on"
                                        + " this cluster's own topics. Add them with 'kq"
                                        + " users groups'."));
        return synced && escaped.isEmpty();
    }

    /**
     * Whether the source restricts a topic whose copy would be open to everybody without an ACL.
     */
    static boolean needsAcl(Round round, String topic) {
        if (round.skips(Part.ACLS)
                || !round.local().enforcesAcls()
                || !round.local().accessSettings().allowsIfNoAcl().orElseThrow()) {
            return false;
        }
        Set<AclBinding> fences = round.fences();
        return round.reads().acls().stream()
                .flatMap(acls -> acls.bindings().stream())
                .anyMatch(acl -> AclPatterns.matchesTopic(acl, topic) && !fences.contains(acl));
    }

    /** Lets the sync delete the fence that the other cluster's promotion has left on a topic. */
    static void adoptFence(Target target, String topic) {
        AclBinding fence = SourceAcls.fence(topic);
        if (target.image().acls().bindings().contains(fence)) {
            target.put(
                    List.of(
                            MirrorNotes.acl(fence)
                                    .note(target.mirror(), MirrorNotes.Origin.UNKNOWN)));
        }
    }

    void quotas() {
        Map<QuotaKey, Double> source = AccessEntries.byKey(storableQuotas().stream());
        new OwnedEntries<>(
                        round,
                        new AccessEntries(round.target(), MirrorScope.of(round, List.of()))
                                .quotas(),
                        source,
                        AccessEntries.byKey(round.image().quotas().quotas()))
                .sync(key -> takeover.covers(source.containsKey(key)));
    }

    private List<Quota> storableQuotas() {
        boolean storesIps = round.image().cluster().supports(Capability.IP_QUOTAS);
        List<Quota> storable = new ArrayList<>();
        for (Quota quota : round.source().admin().quotas(round.report()::warn)) {
            if (storesIps || quota.entity().ip().isEmpty()) {
                storable.add(quota);
            } else {
                round.report()
                        .warn(
                                "Quotas of IP addresses are not copied below metadata.version "
                                        + Capability.IP_QUOTAS.level()
                                        + ".");
            }
        }
        return storable;
    }
}
