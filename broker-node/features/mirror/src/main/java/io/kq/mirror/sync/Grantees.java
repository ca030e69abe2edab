package io.kq.mirror.sync;

import io.kq.metadata.decision.AclPatterns;
import io.kq.mirror.local.LocalCluster;
import io.kq.protocol.acl.AclBinding;
import io.kq.protocol.acl.AclPermission;
import io.kq.protocol.acl.AclRules;
import io.kq.protocol.acl.Principal;
import io.kq.protocol.acl.ResourceType;
import io.kq.protocol.acl.UserMembership;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.NavigableSet;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * The principals that may do anything to some topics of this cluster, apart from super users. It
 * ignores denials and hosts, so it can name too many, but never too few. Pure.
 */
public final class Grantees {
    private final Map<Principal, SortedSet<String>> topicsByPrincipal = new HashMap<>();

    public Grantees(NavigableSet<String> topics, AclRules rules, LocalCluster local) {
        SortedSet<String> open = new TreeSet<>();
        if (!local.enforcesAcls() || local.accessSettings().allowsIfNoAcl().orElseThrow()) {
            open.addAll(topics);
        }
        for (AclBinding acl : rules.bindings()) {
            if (acl.type() == ResourceType.TOPIC && local.enforcesAcls()) {
                SortedSet<String> matched = AclPatterns.matching(acl, topics);
                if (!open.isEmpty()) {
                    open.removeAll(matched);
                }
                if (acl.permission() == AclPermission.ALLOW) {
                    add(acl.principal(), matched);
                }
            }
        }
        add(Principal.ANYBODY, open);
        for (UserMembership one : rules.groups().memberships()) {
            add(new Principal(one.user()), directly(Principal.group(one.group())));
        }
    }

    public boolean isEmpty() {
        return topicsByPrincipal.isEmpty();
    }

    public boolean contains(Principal who) {
        return topicsByPrincipal.containsKey(who)
                || topicsByPrincipal.containsKey(Principal.ANYBODY);
    }

    SortedSet<Principal> principals() {
        return new TreeSet<>(topicsByPrincipal.keySet());
    }

    /** The topics that the principal may use. */
    SortedSet<String> topicsOf(Principal who) {
        SortedSet<String> topics = new TreeSet<>(directly(who));
        topics.addAll(directly(Principal.ANYBODY));
        return topics;
    }

    private SortedSet<String> directly(Principal who) {
        return topicsByPrincipal.getOrDefault(who, Collections.emptySortedSet());
    }

    private void add(Principal who, SortedSet<String> topics) {
        if (!topics.isEmpty()) {
            topicsByPrincipal.computeIfAbsent(who, first -> new TreeSet<>()).addAll(topics);
        }
    }
}
