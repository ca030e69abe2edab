package io.kq.cli.topics;

import io.kq.cli.shell.Session;
import io.kq.protocol.RejectedException;
import io.kq.protocol.acl.AclBinding;
import io.kq.protocol.acl.AclClient;
import io.kq.protocol.acl.AclFilter;
import io.kq.protocol.acl.AclOperation;
import io.kq.protocol.acl.AclRules;
import io.kq.protocol.acl.Grants;
import io.kq.protocol.acl.NameFilter;
import io.kq.protocol.acl.ResourceType;
import java.util.List;
import java.util.Locale;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Names who can read a topic's records only because they are restored under another name. */
final class NewReaders {
    private NewReaders() {}

    static void warn(Session session, String name, String newName) {
        List<AclFilter> filters =
                Stream.of(name, newName)
                        .map(topic -> AclFilter.of(ResourceType.TOPIC, topic, NameFilter.MATCH))
                        .toList();
        SortedSet<String> readers;
        try {
            readers = of(session.await(session.admin().listAcls(filters)), name, newName);
        } catch (RejectedException unavailable) {
            // The cluster has no authorization, or the caller may not see the ACLs.
            return;
        }
        if (!readers.isEmpty()) {
            session.warn(
                    String.format(
                            Locale.ROOT,
                            "The ACLs of %s let %s read it, unlike those of %s.",
                            newName,
                            String.join(", ", readers),
                            name));
        }
    }

    /** A group counts as one principal, whatever its members may do in their own names. */
    static SortedSet<String> of(List<AclBinding> acls, String name, String newName) {
        List<AclBinding> known = acls.stream().filter(acl -> !acl.hasUnknownPart()).toList();
        AclRules rules = AclRules.of(known);
        SortedSet<String> readers = new TreeSet<>();
        for (AclBinding acl : known) {
            // A range's first address stands for its clients.
            String address = acl.isForAllHosts() ? "" : acl.host().split("/", -1)[0];
            Grants grants =
                    rules.grants(
                            new AclClient(acl.principal(), address, false, false, List.of(), true),
                            ResourceType.TOPIC);
            if (grants.allows(AclOperation.READ, newName)
                    && !grants.allows(AclOperation.READ, name)) {
                readers.add(acl.principal().toString());
            }
        }
        return readers;
    }
}
