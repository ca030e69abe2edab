package io.kq.mirror.sync;

import io.kq.metadata.decision.AclPatterns;
import io.kq.metadata.image.MetadataImage;
import io.kq.protocol.acl.AclBinding;
import io.kq.protocol.acl.AclOperation;
import io.kq.protocol.acl.AclPermission;
import io.kq.protocol.acl.AclRules;
import io.kq.protocol.acl.Principal;
import io.kq.protocol.acl.ResourceType;
import io.kq.protocol.acl.UserMembership;
import io.kq.protocol.mirror.MirrorLink;
import io.kq.protocol.mirror.MirrorNote;
import io.kq.protocol.mirror.MirrorNotes;
import io.kq.protocol.quota.QuotaEntity;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Decides which ACLs, users and quotas a mirror may change, so that it changes nobody's access to
 * anything but its copies. It answers two questions about an entry:
 *
 * <ul>
 *   <li>Does the mirror <i>include</i> it? Without a topic filter, it includes everything. With
 *       one, it includes what the applications of its topics need, and no pattern that could apply
 *       to a topic which is created here later.
 *   <li>Is there a {@link Conflict}? The entry then also applies to this cluster's {@linkplain
 *       TopicOwnership own topics} or their applications, and is not created, changed or deleted.
 * </ul>
 *
 * <p>A snapshot for one step of a round. Blocking; one thread.
 */
public final class MirrorScope {

    private final Target target;
    private final AclRules rules;
    private final MetadataImage seen;
    private final TopicOwnership topics;
    private final Names topicNames;
    private final Names groupNames;
    private final boolean namesGroups;
    private final boolean hasCutover;
    private final Collection<AclBinding> sourceAcls;
    private final LocalResources resources;
    private final Grantees ownGrantees;
    private final Grantees copyGrantees;
    private final Set<Principal> sourceCopyGrantees;
    private final Set<Principal> administrators;
    private final Map<Principal, SortedSet<String>> ownTopicsByPrincipal = new HashMap<>();

    MirrorScope(
            Target target,
            MirrorLink link,
            MetadataImage image,
            TopicOwnership topics,
            Collection<AclBinding> sourceAcls) {
        this.target = target;
        this.rules = image.acls();
        this.seen = image;
        this.topics = topics;
        this.topicNames = Names.topics(link.selection());
        this.groupNames = Names.groups(link.selection());
        this.namesGroups = !link.selection().groups().isEmpty();
        this.hasCutover = !image.mirrors().noted(link.name(), MirrorNote.Kind.CUTOVER).isEmpty();
        this.sourceAcls = sourceAcls;
        this.resources = new LocalResources(target, groupNames, topics.copies(), topics.own());
        this.ownGrantees = new Grantees(topics.own(), rules, target.local());
        this.copyGrantees = new Grantees(topics.copies(), rules, target.local());
        this.sourceCopyGrantees =
                withMembers(
                        sourceAcls.stream()
                                .filter(acl -> acl.type() == ResourceType.TOPIC)
                                .filter(this::appliesToCopies));
        this.administrators = findAdministrators();
    }

    /** Must follow the read of the source, so that it knows every cutover before that read. */
    public static MirrorScope of(Round round, Collection<AclBinding> sourceAcls) {
        MetadataImage image = round.image();
        return new MirrorScope(
                round.target(), round.link(), image, TopicOwnership.of(round, image), sourceAcls);
    }

    /** Whether the whole cluster is the mirror's, so that it gets all rules as they are. */
    public boolean isWholeCluster() {
        return isUnfiltered() && topics.own().isEmpty();
    }

    /** The metadata that its decisions hold for. */
    MetadataImage seen() {
        return seen;
    }

    public boolean isUnfiltered() {
        return topics.unfiltered();
    }

    public boolean isOwnTopic(String name) {
        return topics.own().contains(name);
    }

    /** Whether either cluster lets the principal use one of the mirror's topics. */
    public boolean usesCopies(Principal who) {
        return copyGrantees.contains(who)
                || sourceCopyGrantees.contains(who)
                || sourceCopyGrantees.contains(Principal.ANYBODY);
    }

    /** Whether it may use or administer this cluster's own topics. */
    public boolean isOwn(Principal who) {
        return !ownTopicsOf(who).isEmpty();
    }

    /** Whether it applies to one of the mirror's topics or groups. */
    public boolean appliesToCopies(AclBinding acl) {
        return copiesMatchedBy(acl).findAny().isPresent();
    }

    /** The names of the mirror's topics or groups that it applies to. */
    public Stream<String> copiesMatchedBy(AclBinding acl) {
        return switch (acl.type()) {
            case TOPIC -> AclPatterns.matching(acl, topics.copies()).stream();
            case GROUP -> resources.mirroredGroups(acl);
            default -> Stream.empty();
        };
    }

    boolean includes(AclBinding acl) {
        boolean single = AclPatterns.isForOneName(acl);
        if (single && !isSelected(acl)) {
            // The denial may restrict a pattern that is copied.
            return isUnfiltered() && acl.permission() == AclPermission.DENY;
        }
        if (isUnfiltered()) {
            // The applications of own topics can start a group or a transaction at any time.
            return topics.own().isEmpty() || !AclPatterns.grantsAllApplications(acl);
        }
        String prefix = AclPatterns.prefix(acl);
        return switch (acl.type()) {
            case TOPIC -> single || topicNames.includesAllWithPrefix(prefix);
            case GROUP ->
                    namesGroups
                            ? single || groupNames.includesAllWithPrefix(prefix)
                            : (single && appliesToCopies(acl)) || servesCopies(acl);
            case TRANSACTIONAL_ID, SUBJECT -> servesCopies(acl);
            default -> false;
        };
    }

    boolean includes(Principal user) {
        return isUnfiltered() || usesCopies(user);
    }

    boolean includes(QuotaEntity entity) {
        return isUnfiltered() || namedUser(entity).filter(this::usesCopies).isPresent();
    }

    boolean includesMembersOf(Principal group) {
        return isUnfiltered()
                || sourceAcls.stream()
                        .anyMatch(acl -> acl.principal().equals(group) && appliesToCopies(acl));
    }

    private boolean isSelected(AclBinding acl) {
        return switch (acl.type()) {
            case TOPIC -> topicNames.test(acl.name()) || topics.copies().contains(acl.name());
            case GROUP -> groupNames.test(acl.name());
            default -> true;
        };
    }

    /** Whether an application of the mirror's topics may need it, or be restricted by it. */
    private boolean servesCopies(AclBinding acl) {
        if (AclPatterns.isWildcard(acl)) {
            return false;
        }
        if (acl.permission() == AclPermission.ALLOW) {
            return acl.principal().equals(Principal.ANYBODY) || usesCopies(acl.principal());
        }
        return sourceAcls.stream()
                .filter(other -> other.permission() == AclPermission.ALLOW)
                .anyMatch(other -> AclPatterns.overlap(acl, other) && servesCopies(other));
    }

    /** Also protects the names that this cluster's applications may use, but have not used yet. */
    Optional<Conflict> conflict(AclBinding acl) {
        Optional<Conflict> existing = conflictWithExisting(acl);
        if (existing.isPresent() || topics.own().isEmpty()) {
            return existing;
        }
        if (appliesToCopies(acl)) {
            // The mirrored groups lose nothing, because they get literal ACLs instead. A grant that
            // is here already must keep following the source, or its revocation would wait.
            return isGrantOnGroups(acl) && !rules.bindings().contains(acl)
                    ? conflictOfOwnGrant(
                                    acl,
                                    grant ->
                                            !grant.principal().equals(acl.principal())
                                                    && !target.has(MirrorNotes.acl(grant)))
                            .or(() -> conflictOfSharedName(acl))
                    : Optional.empty();
        }
        if (acl.principal().equals(Principal.ANYBODY)) {
            return Optional.of(withApplications("every user"));
        }
        boolean followsSource =
                acl.permission() == AclPermission.ALLOW
                        && rules.bindings().contains(acl)
                        && target.has(MirrorNotes.acl(acl));
        return conflict(acl.principal())
                .or(() -> conflictOfOwnGrant(acl, grant -> !followsSource))
                .or(() -> conflictOfSharedName(acl));
    }

    private static boolean isGrantOnGroups(AclBinding acl) {
        return acl.type() == ResourceType.GROUP
                && acl.permission() == AclPermission.ALLOW
                && !AclPatterns.isForOneName(acl);
    }

    /** With the first overlapping grant of a user of own topics. */
    private Optional<Conflict> conflictOfOwnGrant(AclBinding acl, Predicate<AclBinding> counts) {
        return rules.bindings().stream()
                .filter(grant -> grant.permission() == AclPermission.ALLOW)
                .filter(grant -> !AclPatterns.isWildcard(grant) && AclPatterns.overlap(acl, grant))
                .filter(counts)
                .flatMap(grant -> conflict(grant.principal()).stream())
                .findFirst();
    }

    /** Of a new grant, with a name that a user of own topics has through a group or as anybody. */
    private Optional<Conflict> conflictOfSharedName(AclBinding acl) {
        if (acl.permission() != AclPermission.ALLOW || rules.bindings().contains(acl)) {
            return Optional.empty();
        }
        return rules.bindings().stream()
                .filter(grant -> AclPatterns.assignsName(grant) && AclPatterns.overlap(acl, grant))
                .filter(grant -> !grant.principal().equals(acl.principal()))
                .filter(grant -> !target.has(MirrorNotes.acl(grant)))
                .flatMap(grant ->
                        grant.principal().equals(Principal.ANYBODY)
                                ? ownGrantees.principals().stream()
                                : withMembers(Stream.of(grant)).stream())
                .flatMap(who -> conflict(who).stream())
                .findFirst();
    }

    Optional<Conflict> conflictWithExisting(AclBinding acl) {
        if (topics.own().isEmpty()) {
            return Optional.empty();
        }
        return switch (acl.type()) {
            case TOPIC ->
                    Optional.of(ownTopicsMatchedBy(acl))
                            .filter(matched -> !matched.isEmpty())
                            .map(Conflict::withTopics);
            case CLUSTER -> Optional.of(withApplications("the whole cluster"));
            default -> resources.findOwn(acl).map(name -> withResource(acl.type(), name));
        };
    }

    /** The copied ACLs to take back from own topics and groups, if that widens no access. */
    Set<AclBinding> withdrawn() {
        Set<AclBinding> withdrawn = withdrawnFromTopics();
        withdrawn.addAll(withdrawnFromGroups());
        return withdrawn;
    }

    /**
     * The controller cannot refuse the group of a user who may choose any. A grant stays if the
     * group's members may depend on it.
     */
    private List<AclBinding> withdrawnFromGroups() {
        if (hasCutover || topics.own().isEmpty()) {
            return List.of();
        }
        boolean mayOpenGroups =
                target.local().accessSettings().allowsIfNoAcl().orElseThrow()
                        && rules.bindings().stream()
                                .filter(acl -> acl.type() == ResourceType.GROUP)
                                .noneMatch(acl -> AclPatterns.isWildcard(acl) && !isCreated(acl));
        return rules.bindings().stream()
                .filter(acl -> !mayOpenGroups && isGrantOnGroups(acl) && isCreated(acl))
                .filter(acl -> !acl.principal().equals(Principal.ANYBODY))
                .filter(acl -> withMembers(Stream.of(acl)).stream().noneMatch(this::isOwn))
                .filter(resources::appliesToConsumerOfOwnTopic)
                .toList();
    }

    private boolean isCreated(AclBinding acl) {
        return target.read(MirrorNotes.acl(acl)).equals(Optional.of(MirrorNotes.Origin.CREATED));
    }

    private Set<AclBinding> withdrawnFromTopics() {
        List<AclBinding> acls =
                rules.bindings().stream().filter(acl -> acl.type() == ResourceType.TOPIC).toList();
        Set<AclBinding> withdrawn =
                acls.stream()
                        .filter(this::precedesOwnTopic)
                        .collect(Collectors.toCollection(HashSet::new));
        if (withdrawn.isEmpty()) {
            return withdrawn;
        }
        if (target.local().accessSettings().allowsIfNoAcl().orElseThrow()) {
            Set<String> opened = new HashSet<>(topics.own());
            acls.stream()
                    .filter(acl -> !withdrawn.contains(acl))
                    .forEach(acl -> ownTopicsMatchedBy(acl).forEach(opened::remove));
            withdrawn.removeIf(acl -> !Collections.disjoint(opened, ownTopicsMatchedBy(acl)));
        }
        List<AclBinding> stayingGrants =
                acls.stream()
                        .filter(acl -> acl.permission() == AclPermission.ALLOW)
                        .filter(acl -> !withdrawn.contains(acl) || followsAnotherMirror(acl))
                        .toList();
        withdrawn.removeIf(
                acl -> stayingGrants.stream().anyMatch(grant -> restrictsOnOwnTopic(acl, grant)));
        return withdrawn;
    }

    private boolean restrictsOnOwnTopic(AclBinding acl, AclBinding grant) {
        return AclPatterns.mayRestrict(acl, grant)
                && ownTopicsMatchedBy(acl).stream()
                        .anyMatch(topic -> AclPatterns.matches(grant, topic));
    }

    private boolean followsAnotherMirror(AclBinding acl) {
        return target.isNotedByAnotherMirror(MirrorNotes.acl(acl));
    }

    private SortedSet<String> ownTopicsMatchedBy(AclBinding acl) {
        return AclPatterns.matching(acl, topics.own());
    }

    /**
     * Whether the mirror has created it before an own topic that it applies to. Once applications
     * have moved here, such a topic may be theirs, and the ACL stays.
     */
    private boolean precedesOwnTopic(AclBinding acl) {
        SortedSet<String> matched = ownTopicsMatchedBy(acl);
        return !hasCutover
                && !matched.isEmpty()
                && isCreated(acl)
                && Collections.disjoint(topics.moved(), matched);
    }

    /** For a user's credentials. */
    Optional<Conflict> conflict(Principal who) {
        return Optional.of(ownTopicsOf(who))
                .filter(used -> !used.isEmpty())
                .map(used ->
                        new Conflict(
                                used,
                                who + ", who has rights on " + Conflict.withTopics(used).what()));
    }

    /** A client id or a default can apply to any user. */
    Optional<Conflict> conflict(QuotaEntity entity) {
        if (topics.own().isEmpty()) {
            return Optional.empty();
        }
        return namedUser(entity)
                .map(this::conflict)
                .orElseGet(() -> Optional.of(withApplications("any user")));
    }

    /** A member gets the group's denials too. */
    Optional<Conflict> conflict(UserMembership member) {
        Principal group = Principal.group(member.group());
        List<AclBinding> acls =
                rules.bindings().stream().filter(acl -> acl.principal().equals(group)).toList();
        Optional<Conflict> existing =
                acls.stream().flatMap(acl -> conflictWithExisting(acl).stream()).findFirst();
        // An unused name must not delay the removal of a member.
        if (existing.isPresent() || rules.groups().memberships().contains(member)) {
            return existing;
        }
        return acls.stream()
                .filter(this::assignsLocalName)
                .filter(grant -> withMembers(Stream.of(grant)).stream().anyMatch(this::isOwn))
                .map(grant -> withResource(grant.type(), grant.name()))
                .findFirst();
    }

    /** Whether only this cluster grants it, and for more than a mirrored group. */
    private boolean assignsLocalName(AclBinding grant) {
        return AclPatterns.assignsName(grant)
                && !target.has(MirrorNotes.acl(grant))
                && !sourceAcls.contains(grant)
                && !(AclPatterns.isForOneName(grant) && appliesToCopies(grant));
    }

    Optional<Conflict> conflictOfConsumerGroup(String group) {
        return !topics.own().isEmpty() && resources.isOwnGroup(group)
                ? Optional.of(withResource(ResourceType.GROUP, group))
                : Optional.empty();
    }

    private Conflict withResource(ResourceType type, String name) {
        return withApplications(type + " '" + name + "'");
    }

    private Conflict withApplications(String what) {
        return new Conflict(
                topics.own(),
                what + ", and so to the users of " + Conflict.withTopics(topics.own()).what());
    }

    private SortedSet<String> ownTopicsOf(Principal who) {
        if (administrators.contains(who) || administrators.contains(Principal.ANYBODY)) {
            return topics.own();
        }
        return ownTopicsByPrincipal.computeIfAbsent(who, ownGrantees::topicsOf);
    }

    /** Those with a right on the cluster. IdempotentWrite is useless without one on a topic. */
    private Set<Principal> findAdministrators() {
        List<AclBinding> acls =
                rules.bindings().stream()
                        .filter(acl -> acl.type() == ResourceType.CLUSTER)
                        .toList();
        Set<Principal> found =
                withMembers(
                        acls.stream()
                                .filter(acl -> acl.operation() != AclOperation.IDEMPOTENT_WRITE));
        found.addAll(target.local().accessSettings().superUsers().orElseThrow());
        if (acls.isEmpty() && target.local().accessSettings().allowsIfNoAcl().orElseThrow()) {
            found.add(Principal.ANYBODY);
        }
        return found;
    }

    /** The principals that these ACLs allow something, and the members of those that are groups. */
    private Set<Principal> withMembers(Stream<AclBinding> acls) {
        Set<Principal> found =
                acls.filter(acl -> acl.permission() == AclPermission.ALLOW)
                        .map(AclBinding::principal)
                        .collect(Collectors.toCollection(TreeSet::new));
        rules.groups().memberships().stream()
                .filter(one -> found.contains(Principal.group(one.group())))
                .forEach(one -> found.add(new Principal(one.user())));
        return found;
    }

    private static Optional<Principal> namedUser(QuotaEntity entity) {
        return entity.user().filter(name -> !name.equals(QuotaEntity.DEFAULT)).map(Principal::new);
    }
}
