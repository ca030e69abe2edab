package io.kq.mirror.compare;

import io.kq.mirror.compare.AccessModel.Resource;
import io.kq.mirror.sync.MirrorScope;
import io.kq.mirror.sync.Names;
import io.kq.mirror.sync.Round;
import io.kq.protocol.acl.AclBinding;
import io.kq.protocol.acl.AclOperation;
import io.kq.protocol.acl.PatternType;
import io.kq.protocol.acl.Principal;
import io.kq.protocol.acl.ResourceType;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The access that must be the same on both clusters. That is all of it if the whole cluster is the
 * mirror's. Otherwise it is everybody's access to the copies, and what their applications need
 * besides, such as their transactional ids.
 */
final class ComparedResources implements AccessDiff.Relevance {
    private final Round round;
    private final MirrorScope scope;
    private final List<AclBinding> acls;

    /** On these, every difference counts. */
    private final Set<Resource> mirrored = new LinkedHashSet<>();

    ComparedResources(Round round, List<String> topics, Set<AclBinding> sourceAcls) {
        this.round = round;
        this.scope = MirrorScope.of(round, sourceAcls);
        this.acls =
                Stream.concat(sourceAcls.stream(), round.image().acls().bindings().stream())
                        .toList();
        topics.stream()
                .filter(topic -> !scope.isOwnTopic(topic))
                .forEach(topic -> mirrored.add(new Resource(ResourceType.TOPIC, topic)));
        if (scope.isUnfiltered()) {
            mirrored.add(new Resource(ResourceType.CLUSTER, ResourceType.CLUSTER_NAME));
        }
        if (!scope.isWholeCluster()) {
            acls.stream()
                    .filter(acl -> acl.type() == ResourceType.GROUP)
                    .flatMap(scope::copiesMatchedBy)
                    .forEach(group -> mirrored.add(new Resource(ResourceType.GROUP, group)));
        }
    }

    boolean concernsMirror(AclBinding acl) {
        return scope.isWholeCluster() || scope.appliesToCopies(acl);
    }

    @Override
    public boolean test(Principal who, Resource resource, AclOperation operation, boolean wider) {
        if (scope.isWholeCluster() || mirrored.contains(resource)) {
            return true;
        }
        boolean onlyTheSources =
                !scope.isOwn(who) && (scope.isUnfiltered() || scope.usesCopies(who));
        if (wider) {
            return onlyTheSources;
        }
        // A later topic gets its ACLs with its copy, unless it is created here after the cutover.
        boolean needed =
                resource.type() != ResourceType.TOPIC
                        || (scope.isUnfiltered() && operation == AclOperation.CREATE);
        return needed && (onlyTheSources || scope.usesCopies(who));
    }

    /** The mirror's resources, and a name for each other case that the ACLs tell apart. */
    Set<Resource> all() {
        Set<Resource> named = new LinkedHashSet<>();
        for (AclBinding acl : acls) {
            if (acl.pattern() == PatternType.PREFIXED) {
                named.add(new Resource(acl.type(), acl.name() + AccessModel.OTHERS));
            } else if (!acl.name().equals(AclBinding.ANY_NAME)) {
                named.add(new Resource(acl.type(), acl.name()));
            }
        }
        Stream.of(ResourceType.values())
                .forEach(type -> named.add(new Resource(type, AccessModel.OTHERS)));

        Set<Resource> resources = new LinkedHashSet<>(mirrored);
        Names topicNames = Names.topics(round.link().selection());
        Names groupNames = Names.groups(round.link().selection());
        boolean withSubjects = round.reads().exported().isPresent();
        for (Resource one : named) {
            boolean compared =
                    switch (one.type()) {
                        case TOPIC ->
                                round.named().isEmpty()
                                        && topicNames.test(one.name())
                                        && !scope.isOwnTopic(one.name())
                                        && round.image().topic(one.name()).isEmpty();
                        case GROUP ->
                                one.name().endsWith(AccessModel.OTHERS)
                                        || groupNames.test(one.name());
                        case TRANSACTIONAL_ID -> true;
                        case SUBJECT -> withSubjects;
                        default -> false;
                    };
            if (compared) {
                resources.add(one);
            }
        }
        return resources;
    }
}
