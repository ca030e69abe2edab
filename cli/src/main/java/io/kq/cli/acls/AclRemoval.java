package io.kq.cli.acls;

import io.kq.cli.shell.Confirmation;
import io.kq.cli.shell.Explanation;
import io.kq.cli.shell.Session;
import io.kq.protocol.RejectedException;
import io.kq.protocol.acl.AclBinding;
import io.kq.protocol.acl.AclFilter;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** {@code --remove}: asks with the very ACLs that would go, and says which went. */
final class AclRemoval {

    private static final int SHOWN_MAX = 50;

    private final Session session;

    AclRemoval(Session session) {
        this.session = session;
    }

    void run(List<AclFilter> filters, boolean force, boolean dryRun) {
        List<AclBinding> meant = delete(filters, true);
        if (meant.isEmpty()) {
            session.notice("No matching ACLs: nothing to remove.");
            noticeOthers(filters);
        } else if (!force && !dryRun) {
            Confirmation.require(session, question(meant), "Nothing was removed.");
        }
        List<AclBinding> removed = dryRun || meant.isEmpty() ? meant : delete(filters, false);
        if (!session.isKafkaTool()) {
            new AclPrinter(session).print("Removed ACLs for resource", "removed", removed);
        } else if (!removed.isEmpty()) {
            session.notice("ACLs removed: " + removed.size());
        }
        if (dryRun && !meant.isEmpty()) {
            session.notice("Dry run: nothing changed. Omit --dry-run to remove them.");
        }
    }

    private List<AclBinding> delete(List<AclFilter> filters, boolean validateOnly) {
        try {
            return session.await(session.admin().deleteAcls(filters, validateOnly));
        } catch (RejectedException e) {
            throw Explanation.of(e);
        }
    }

    private static String question(List<AclBinding> meant) {
        String shown =
                AclPrinter.byResource(meant.subList(0, Math.min(meant.size(), SHOWN_MAX)))
                        .entrySet()
                        .stream()
                        .map(resource ->
                                String.join("\n", resource.getValue())
                                        + "\n from resource `"
                                        + resource.getKey()
                                        + "`")
                        .collect(Collectors.joining("\n"));
        String more =
                meant.size() > SHOWN_MAX ? "\n and " + (meant.size() - SHOWN_MAX) + " more" : "";
        return "Are you sure you want to remove ACLs:\n" + shown + more + "?";
    }

    /** Who is named without an operation means {@code All} only, which surprises many. */
    private void noticeOthers(List<AclFilter> filters) {
        List<AclFilter> wider =
                filters.stream()
                        .filter(filter -> filter.operation().isPresent())
                        .map(filter ->
                                new AclFilter(
                                        filter.type(),
                                        filter.name(),
                                        filter.names(),
                                        filter.principal(),
                                        Optional.empty(),
                                        filter.permission(),
                                        filter.host()))
                        .distinct()
                        .toList();
        if (wider.isEmpty()) {
            return;
        }
        String operations =
                session.await(session.admin().listAcls(wider)).stream()
                        .map(AclBinding::operation)
                        .distinct()
                        .sorted()
                        .map(operation -> "--operation " + KafkaWords.name(operation))
                        .collect(Collectors.joining(" "));
        if (!operations.isEmpty()) {
            session.notice("  to remove the other ACLs, use: " + operations);
        }
    }
}
