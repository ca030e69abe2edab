package io.kq.cli.migration;

import io.kq.cli.shell.Session;
import io.kq.client.KqAdmin;
import io.kq.protocol.acl.AclBinding;
import io.kq.protocol.acl.AclFilter;
import io.kq.protocol.acl.AclPermission;
import io.kq.protocol.acl.NameFilter;
import io.kq.protocol.acl.PatternType;
import io.kq.protocol.acl.ResourceType;
import io.kq.protocol.quota.Quota;
import io.kq.protocol.scram.ScramMechanism;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** What the cluster has and Kafka does not, perhaps because it was deleted there. */
record Leftovers(
        Map<String, List<ScramMechanism>> users, List<AclBinding> acls, List<Quota> quotas) {

    /** Without these users' credentials, ACLs and quotas, and the ACLs that only kq can enforce. */
    Leftovers except(Collection<String> kept) {
        Map<String, List<ScramMechanism>> others = new TreeMap<>(users);
        others.keySet().removeAll(kept);
        return new Leftovers(
                others,
                acls.stream()
                        .filter(acl -> !acl.principal().isGroup() && !acl.hasUnknownPart())
                        .filter(acl ->
                                acl.type() != ResourceType.SUBJECT
                                        || others.containsKey(acl.principal().name()))
                        // With nobody named, any of the cluster's ACLs may be the caller's.
                        .filter(acl -> acl.type() != ResourceType.CLUSTER || !kept.isEmpty())
                        .filter(acl -> !kept.contains(acl.principal().name()))
                        .toList(),
                quotas.stream()
                        .filter(quota -> quota.entity().user().filter(kept::contains).isEmpty())
                        .toList());
    }

    List<String> describe() {
        List<String> all = new ArrayList<>();
        users.keySet().forEach(user -> all.add("the user " + user));
        acls.forEach(acl -> all.add(describe(acl)));
        quotas.forEach(quota -> all.add("the quota " + quota.name() + " of " + quota.entity()));
        return all;
    }

    private static String describe(AclBinding acl) {
        return String.format(
                Locale.ROOT,
                "the ACL %s %s %s on %s %s %s from %s",
                acl.permission(),
                acl.principal(),
                acl.operation(),
                acl.pattern(),
                acl.type(),
                acl.name(),
                acl.host());
    }

    /** Denials go last, so that an interruption allows no more than Kafka does. */
    void delete(Session session, boolean validateOnly) {
        KqAdmin admin = session.admin();
        users.forEach((user, mechanisms) ->
                session.await(
                        admin.alterScramCredentials(user, List.of(), mechanisms, validateOnly)));
        for (Quota quota : quotas) {
            session.await(
                    admin.alterQuotaValues(
                            quota.entity(), Map.of(quota.name(), Optional.empty()), validateOnly));
        }
        acls.stream()
                .sorted(Comparator.comparing(acl -> acl.permission() == AclPermission.DENY))
                .forEach(acl -> session.await(admin.deleteAcls(List.of(only(acl)), validateOnly)));
    }

    private static AclFilter only(AclBinding acl) {
        NameFilter names =
                acl.pattern() == PatternType.LITERAL ? NameFilter.LITERAL : NameFilter.PREFIXED;
        return AclFilter.of(acl.type(), acl.name(), names)
                .with(acl.principal())
                .with(acl.operation())
                .with(acl.permission())
                .withHost(acl.host());
    }
}
