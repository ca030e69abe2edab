package io.kq.broker.restore;

import io.kq.protocol.acl.AclBinding;
import io.kq.protocol.acl.AclPermission;
import io.kq.protocol.acl.Principal;
import io.kq.protocol.backup.ClusterBackup.Rules;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds the changes that took access away after a restore point, which a restore undoes. Pure. */
final class UndoneRevocations {

    private UndoneRevocations() {}

    /** Returns one description for each change from {@code point} to {@code newest}. */
    static List<String> between(Rules point, Rules newest) {
        Set<Principal> denied =
                Stream.concat(point.acls().stream(), newest.acls().stream())
                        .filter(acl -> acl.permission() == AclPermission.DENY)
                        .map(AclBinding::principal)
                        .collect(Collectors.toSet());
        return Stream.of(
                        onlyIn(point.acls(), newest.acls())
                                .filter(acl -> acl.permission() == AclPermission.ALLOW)
                                .map(acl -> "deleted " + describe(acl)),
                        onlyIn(newest.acls(), point.acls())
                                .filter(acl -> acl.permission() == AclPermission.DENY)
                                .map(acl -> "added " + describe(acl)),
                        onlyIn(point.credentials(), newest.credentials())
                                .map(one -> "changed or deleted the password of " + one.user()),
                        onlyIn(point.memberships(), newest.memberships())
                                .map(one -> "removed " + one.user() + " from group " + one.group()),
                        onlyIn(newest.memberships(), point.memberships())
                                .filter(one -> denied.contains(Principal.group(one.group())))
                                .map(one -> "added " + one.user() + " to group " + one.group()))
                .flatMap(changes -> changes)
                .distinct()
                .toList();
    }

    private static <T> Stream<T> onlyIn(List<T> these, List<T> others) {
        Set<T> excluded = new HashSet<>(others);
        return these.stream().filter(one -> !excluded.contains(one));
    }

    private static String describe(AclBinding acl) {
        return String.format(
                Locale.ROOT,
                "the ACL %s %s %s on %s %s '%s' from %s",
                acl.permission(),
                acl.principal(),
                acl.operation(),
                acl.pattern(),
                acl.type(),
                acl.name(),
                acl.host());
    }
}
