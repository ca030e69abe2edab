package io.kq.broker.rpc.access;

import io.kq.broker.request.Permission;
import io.kq.broker.request.Permission.Scope;
import io.kq.protocol.acl.AclOperation;
import io.kq.protocol.acl.ResourceType;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;

/** What is in {@link AccessTable}, for people and for tests. */
public final class AccessReference {

    /**
     * A right that a method asks for.
     *
     * @param filters without it nothing is refused, and less is shown
     * @param every it is needed for all names, also those of tomorrow
     */
    public record Right(
            AclOperation operation, ResourceType type, boolean filters, boolean every) {}

    private AccessReference() {}

    /** The rights that each method asks for, by the full name that gRPC gives it. */
    public static Map<String, List<Right>> rights() {
        Map<String, List<Right>> rights = new TreeMap<>();
        AccessTable.rows()
                .forEach((method, rule) ->
                        rights.put(
                                method,
                                rule.operation().permissions().stream()
                                        .map(AccessReference::toRight)
                                        .toList()));
        return rights;
    }

    private static Right toRight(Permission permission) {
        return new Right(
                permission.operation(),
                permission.type(),
                permission.scope() == Scope.FILTER,
                permission.scope() == Scope.EVERY);
    }

    /** docs/reference/access.md. */
    public static String markdown() {
        StringBuilder page =
                new StringBuilder(
                        """
                        # Required permissions

                        Generated from `AccessTable`; a test keeps this page current. With `authorization.enabled`, a client may
                        call a method if ACLs allow its principal the listed operations on the resources in the request. To grant
                        permissions, see [ACLs](../deploy/acls.md). Without the permission, either the whole call is rejected,
                        or only the unauthorized items are, or the result omits what the client may not describe. `ListGroups` omits
                        nothing for a client that has DESCRIBE on the cluster. The calls about dead letters
                        [need further permissions](../develop/queues.md#dead-letters), as does a [restore under another name](recovery.md#permissions).

                        | method | permissions | if not authorized |
                        |---|---|---|
                        """);
        AccessTable.rows()
                .forEach((method, rule) ->
                        page.append(
                                String.format(
                                        Locale.ROOT,
                                        "| `%s` | %s | %s |\n",
                                        method.replace("kq.v1.", ""),
                                        column(rule, AccessReference::right),
                                        column(rule, permission -> outcome(rule, permission)))));
        return page.toString();
    }

    private static String column(AccessRule<?> rule, Function<Permission, String> text) {
        return rule.operation().permissions().stream()
                .map(text)
                .distinct()
                .collect(Collectors.joining(", "));
    }

    private static String right(Permission permission) {
        String which =
                switch (permission.scope()) {
                    case ANY -> " some ";
                    case EVERY -> " every ";
                    case NAMED, FILTER -> " ";
                };
        return permission.operation() + which + permission.type().name().toLowerCase(Locale.ROOT);
    }

    private static String outcome(AccessRule<?> rule, Permission permission) {
        if (permission.scope() == Scope.FILTER) {
            return "result filtered";
        }
        return rule.check() == AccessRule.Check.ITEM ? "item rejected" : "call rejected";
    }
}
