package io.kq.cli.acls;

import io.kq.cli.shell.Explanation;
import io.kq.cli.shell.Session;
import io.kq.client.admin.AclsCreated;
import io.kq.protocol.RejectedException;
import io.kq.protocol.Suggestion;
import io.kq.protocol.TopicName;
import io.kq.protocol.acl.AclBinding;
import io.kq.protocol.acl.AclFilter;
import io.kq.protocol.acl.NameFilter;
import io.kq.protocol.acl.PatternType;
import io.kq.protocol.acl.ResourceType;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** {@code --add}: all ACLs or none. */
final class AclAddition {

    private final Session session;

    AclAddition(Session session) {
        this.session = session;
    }

    void run(SortedSet<AclBinding> wanted, boolean dryRun) {
        Set<AclBinding> present = present(wanted);
        SortedSet<AclBinding> missing = new TreeSet<>(wanted);
        missing.removeAll(present);
        for (AclBinding binding : wanted) {
            if (present.contains(binding)) {
                session.remark(
                        "Acl (pattern="
                                + KafkaWords.resource(binding)
                                + ", entry="
                                + KafkaWords.entry(binding)
                                + ") already exists.");
            }
        }
        AclsCreated created;
        try {
            created = session.await(session.admin().createAcls(wanted, dryRun));
        } catch (RejectedException e) {
            throw Explanation.of(e);
        }
        new AclPrinter(session).printAdded(missing);
        created.warnings().forEach(warning -> session.notice("WARNING: " + warning));
        noticeUnknownTopics(missing);
        if (dryRun) {
            session.notice("Dry run: nothing changed. Omit --dry-run to add them.");
        }
    }

    private Set<AclBinding> present(SortedSet<AclBinding> wanted) {
        List<AclFilter> resources =
                wanted.stream()
                        .map(acl -> AclFilter.of(acl.type(), acl.name(), NameFilter.ANY))
                        .distinct()
                        .toList();
        return Set.copyOf(session.await(session.admin().listAcls(resources)));
    }

    /** ACLs may come before their topic; a name that is nearly another one's is likelier wrong. */
    private void noticeUnknownTopics(SortedSet<AclBinding> added) {
        Set<String> named =
                added.stream()
                        .filter(acl -> acl.type() == ResourceType.TOPIC)
                        .filter(acl -> acl.pattern() == PatternType.LITERAL)
                        .map(AclBinding::name)
                        .filter(name -> TopicName.problem(name).isEmpty())
                        .collect(Collectors.toCollection(TreeSet::new));
        if (named.isEmpty() || session.quiet()) {
            return;
        }
        named.removeAll(session.await(session.admin().describeTopics(named)).keySet());
        if (named.isEmpty()) {
            return;
        }
        List<String> topics = session.await(session.admin().listTopicNames(true));
        for (String name : named) {
            Suggestion.nearest(name, topics)
                    .ifPresent(near ->
                            session.notice(
                                    "WARNING: Topic '"
                                            + name
                                            + "' does not exist; did you mean '"
                                            + near
                                            + "'?"));
        }
    }
}
