package io.kq.cli.migration;

import io.kq.cli.shell.Session;
import io.kq.client.KqAdmin;
import io.kq.protocol.acl.AclBinding;
import io.kq.protocol.acl.AclOperation;
import io.kq.protocol.acl.AclPermission;
import io.kq.protocol.acl.PatternType;
import io.kq.protocol.acl.Principal;
import io.kq.protocol.acl.ResourceType;
import io.kq.protocol.scram.ScramCredential;
import io.kq.protocol.scram.ScramCredentialInfo;
import io.kq.protocol.scram.ScramMechanism;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Writes a plan to the cluster. The order keeps an interrupted import from allowing more than Kafka
 * does: ACLs that deny, ACLs that allow, quotas, and only then the users.
 */
final class ImportRun {

    private static final int ACLS_PER_CALL = 1_000;

    private final Session session;
    private final KqAdmin admin;
    private final ImportPlan plan;

    /** The users that the cluster had before. */
    private final Map<String, List<ScramMechanism>> existing = new TreeMap<>();

    ImportRun(Session session, ImportPlan plan) {
        this.session = session;
        this.admin = session.admin();
        this.plan = plan;
        for (ScramCredentialInfo info : session.await(admin.listScramCredentials())) {
            existing.computeIfAbsent(info.user(), user -> new ArrayList<>()).add(info.mechanism());
        }
    }

    Leftovers leftovers() {
        Map<String, List<ScramMechanism>> users = new TreeMap<>(existing);
        users.keySet().removeAll(plan.users().keySet());
        return new Leftovers(
                users,
                session.await(admin.listAcls(List.of())).stream()
                        .filter(acl -> !plan.acls().contains(acl))
                        .toList(),
                session.await(admin.listQuotas()).stream()
                        .filter(quota ->
                                !plan.quotas()
                                        .getOrDefault(quota.entity(), Map.of())
                                        .containsKey(quota.name()))
                        .toList());
    }

    /** How the plan's address ranges would change their effect; empty if they keep it. */
    Optional<String> rangeChange(boolean enforcedByKafka) {
        AclBinding first =
                plan.acls().stream().filter(AclBinding::isForRange).findFirst().orElse(null);
        if (first == null) {
            return Optional.empty();
        }
        // Nodes of every version warn of an ACL without effect, and only its host can cause that
        // here.
        AclBinding probe =
                new AclBinding(
                        ResourceType.TOPIC,
                        AclBinding.ANY_NAME,
                        PatternType.LITERAL,
                        Principal.ANYBODY,
                        AclOperation.READ,
                        AclPermission.DENY,
                        first.host());
        List<String> ignored = session.await(admin.createAcls(List.of(probe), true)).warnings();
        if (ignored.isEmpty() == enforcedByKafka) {
            return Optional.empty();
        }
        return Optional.of(
                "ACLs for address ranges, such as "
                        + first.host()
                        + (enforcedByKafka
                                ? ", would lose their effect. " + ignored.get(0)
                                : ", have no effect before Kafka 4.4, but would apply here."));
    }

    void writeRules(boolean validateOnly) {
        List<AclBinding> acls = new ArrayList<>(plan.acls());
        acls.sort(Comparator.comparing(acl -> acl.permission() != AclPermission.DENY));
        for (int from = 0; from < acls.size(); from += ACLS_PER_CALL) {
            List<AclBinding> part = acls.subList(from, Math.min(acls.size(), from + ACLS_PER_CALL));
            session.await(admin.createAcls(part, validateOnly));
        }
        plan.quotas()
                .forEach((entity, values) ->
                        session.await(admin.alterQuotaValues(entity, values, validateOnly)));
    }

    void writeUsers(boolean validateOnly) {
        // The caller may be an existing user, and loses the connection with the old password.
        plan.users().keySet().stream()
                .sorted(Comparator.comparing(existing::containsKey))
                .forEach(user -> writeUser(user, validateOnly));
    }

    /** A credential that Kafka's user lacks would keep a former password valid. */
    private void writeUser(String user, boolean validateOnly) {
        List<ScramCredential> credentials = plan.users().getOrDefault(user, List.of());
        List<ScramMechanism> stale = new ArrayList<>(existing.getOrDefault(user, List.of()));
        credentials.forEach(credential -> stale.remove(credential.mechanism()));
        session.await(admin.alterScramCredentials(user, credentials, stale, validateOnly));
    }
}
