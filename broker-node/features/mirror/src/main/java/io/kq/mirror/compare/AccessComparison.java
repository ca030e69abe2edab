package io.kq.mirror.compare;

import io.kq.mirror.compare.AccessModel.Resource;
import io.kq.mirror.source.AccessSettings;
import io.kq.mirror.source.RemoteCluster;
import io.kq.mirror.source.SourceAcls;
import io.kq.mirror.source.SourceException;
import io.kq.mirror.sync.Deviation;
import io.kq.mirror.sync.Names;
import io.kq.mirror.sync.Report;
import io.kq.mirror.sync.Round;
import io.kq.protocol.acl.AclBinding;
import io.kq.protocol.acl.AclOperation;
import io.kq.protocol.acl.AclPermission;
import io.kq.protocol.acl.AclRules;
import io.kq.protocol.acl.Principal;
import io.kq.protocol.acl.ResourceType;
import io.kq.protocol.acl.UserMembership;
import io.kq.protocol.backup.ClusterBackup;
import io.kq.protocol.mirror.MirrorSelection.Part;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Gathers what decides on access on both clusters, and says what the source does not show. */
record AccessComparison(Round round, List<String> topics) {
    private static final String DEFAULT_ACCESS = "allow.everyone.if.no.acl.found";

    /** The rules of both clusters, as far as the source shows them. */
    private record Sides(Set<AclBinding> sourceAcls, AccessModel source, AccessModel local) {}

    /** Reports every difference that concerns the mirror. */
    void run() {
        Sides sides = read(true).orElse(null);
        if (sides == null) {
            return;
        }
        Report report = round.report();
        boolean exported = round.reads().exported().isPresent();
        ComparedResources compared = new ComparedResources(round, topics, sides.sourceAcls());
        reportUnknownMembers(sides, compared::concernsMirror);
        AccessDiff diff = new AccessDiff(sides.source(), sides.local(), compared.all(), compared);
        report(diff.byPrincipal());
        report(diff.superUsers());
        report.unchecked("How certificates and tokens map to principals.");
        if (!round.skips(Part.SCHEMAS)
                && round.source().file().find(RemoteCluster.REGISTRY_URL).isPresent()) {
            warnOfSchemaReaders(sides.sourceAcls(), round.image().acls());
            if (!exported) {
                report.unchecked("Access to the source's schema registry.");
            }
        }
    }

    /** Reports only who could use the topics here, but not on the source. */
    void reportExposure() {
        Sides sides = read(false).orElse(null);
        if (sides == null) {
            return;
        }
        List<Resource> resources =
                topics.stream().map(topic -> new Resource(ResourceType.TOPIC, topic)).toList();
        reportUnknownMembers(
                sides, acl -> resources.stream().anyMatch(one -> one.isMatchedBy(acl)));
        report(
                new AccessDiff(
                                sides.source(),
                                sides.local(),
                                resources,
                                (who, resource, operation, wider) -> wider)
                        .byPrincipal());
    }

    private void report(Map<Principal, String> differences) {
        differences.forEach(
                (who, what) -> round.report().differs(Deviation.ACCESS, who.toString(), what));
    }

    /**
     * Empty unless both clusters enforce ACLs.
     *
     * @param whole false: a hidden setting counts only if it may widen access to the topics
     */
    private Optional<Sides> read(boolean whole) {
        SourceAcls shown = round.reads().acls().orElse(null);
        if (shown == null) {
            if (round.local().enforcesAcls()) {
                round.report()
                        .unchecked("Access: this cluster enforces ACLs, and the source has none.");
            }
            return Optional.empty();
        }
        if (!round.local().enforcesAcls()) {
            round.report()
                    .differs(
                            Deviation.ACCESS,
                            "authorization.enabled",
                            "The source enforces ACLs, but this cluster allows everything: set"
                                    + " authorization.enabled.");
            return Optional.empty();
        }
        Optional<ClusterBackup.Rules> exported = round.reads().exported();
        Set<AclBinding> there = new TreeSet<>(shown.bindings());
        there.removeAll(round.fences());
        exported.ifPresent(rules ->
                rules.acls().stream()
                        .filter(acl -> acl.type() == ResourceType.SUBJECT)
                        .forEach(there::add));
        AclRules here = round.image().acls();
        List<UserMembership> membersHere = List.copyOf(here.groups().memberships());
        return Optional.of(
                new Sides(
                        there,
                        new AccessModel(
                                there,
                                exported.map(ClusterBackup.Rules::memberships).orElse(membersHere),
                                sourceSettings(there, whole)),
                        new AccessModel(
                                here.bindings(), membersHere, round.local().accessSettings())));
    }

    /** With an assumption, which is reported, for each part that the source does not show. */
    private AccessSettings sourceSettings(Set<AclBinding> acls, boolean whole) {
        AccessSettings shown = AccessSettings.UNKNOWN;
        AccessSettings local = round.local().accessSettings();
        try {
            shown = round.source().admin().accessSettings();
            if (whole && shown.allowsIfNoAcl().isEmpty() && !local.allowsIfNoAcl().orElseThrow()) {
                reportHiddenDefault(acls);
            }
        } catch (SourceException e) {
            if (!e.isLasting()) {
                throw e;
            }
            round.report().warn(e.getMessage());
        }
        if (shown.allowsIfNoAcl().isEmpty()
                && local.allowsIfNoAcl().orElseThrow()
                && (whole
                        || withoutAcl(ResourceType.TOPIC, topics, round.image().acls().bindings())
                                .isPresent())) {
            round.report()
                    .differs(
                            Deviation.ACCESS,
                            DEFAULT_ACCESS,
                            "Everybody may use a resource without ACLs here. The source does not"
                                    + " show its "
                                    + DEFAULT_ACCESS
                                    + ", and may deny that.");
        }
        Optional<Boolean> applies = Optional.of(true);
        return new AccessSettings(
                assume(DEFAULT_ACCESS, shown.allowsIfNoAcl(), local.allowsIfNoAcl()),
                assume("super.users", shown.superUsers(), local.superUsers()),
                acls.stream().anyMatch(acl -> acl.principal().isGroup())
                        ? assume("authorization.groups.enabled", shown.groupsApply(), applies)
                        : applies,
                acls.stream().anyMatch(AclBinding::isForRange)
                        ? assume("authorization.ranges.enabled", shown.rangesApply(), applies)
                        : applies);
    }

    private <T> Optional<T> assume(String setting, Optional<T> shown, Optional<T> assumed) {
        if (shown.isEmpty()) {
            round.report().unchecked("The source's " + setting + ", which it does not show.");
        }
        return shown.or(() -> assumed);
    }

    private void reportHiddenDefault(Set<AclBinding> acls) {
        withoutAcl(ResourceType.TOPIC, topics, acls)
                .map(topic -> "Topic '" + topic + "'")
                .or(() ->
                        withoutAcl(ResourceType.GROUP, groups(), acls)
                                .map(group -> "Group '" + group + "'"))
                .map(resource ->
                        resource
                                + " has no ACL, so only super users may use it here. The"
                                + " source sets "
                                + DEFAULT_ACCESS
                                + ", and may allow everybody.")
                .ifPresent(what -> round.report().differs(Deviation.ACCESS, DEFAULT_ACCESS, what));
    }

    private List<String> groups() {
        return round.local().groups().ids().stream()
                .filter(Names.groups(round.link().selection()))
                .toList();
    }

    private static Optional<String> withoutAcl(
            ResourceType type, List<String> names, Set<AclBinding> acls) {
        return names.stream()
                .filter(name -> acls.stream().noneMatch(new Resource(type, name)::isMatchedBy))
                .findFirst();
    }

    /** The source may have a further member of a denied group, or lack one of an allowed group. */
    private void reportUnknownMembers(Sides sides, Predicate<AclBinding> relevant) {
        if (round.reads().exported().isPresent() || !sides.source().groupsApply()) {
            return;
        }
        Set<Principal> withMembers =
                round.image().acls().groups().memberships().stream()
                        .map(one -> Principal.group(one.group()))
                        .collect(Collectors.toSet());
        for (AclBinding acl : sides.sourceAcls()) {
            if (!acl.principal().isGroup() || !relevant.test(acl)) {
                continue;
            }
            round.report().unchecked("The members of user groups, which need kq.copy.users=true.");
            boolean denies = acl.permission() == AclPermission.DENY;
            if (denies || withMembers.contains(acl.principal())) {
                round.report()
                        .differs(
                                Deviation.ACCESS,
                                acl.principal().toString(),
                                "The source has "
                                        + (denies ? "denials" : "grants")
                                        + " for "
                                        + acl.principal()
                                        + ", whose members are not followed without"
                                        + " kq.copy.users=true.");
            }
        }
    }

    /** Kafka's protocol has no ACLs on subjects, and kq's registry needs them. */
    private void warnOfSchemaReaders(Set<AclBinding> there, AclRules here) {
        there.stream()
                .filter(acl ->
                        acl.type() == ResourceType.TOPIC && acl.permission() == AclPermission.ALLOW)
                .map(AclBinding::principal)
                .distinct()
                .filter(who -> !here.allowsAny(who, AclOperation.READ, ResourceType.SUBJECT))
                .map(who ->
                        who
                                + " has no ACL to read schemas here. Use 'kq acls --add"
                                + " --subject'.")
                .forEach(round.report()::warn);
    }
}
