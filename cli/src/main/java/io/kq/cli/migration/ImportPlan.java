package io.kq.cli.migration;

import io.kq.cli.migration.KafkaAccess.Acl;
import io.kq.cli.migration.KafkaAccess.Credential;
import io.kq.cli.migration.KafkaAccess.QuotaKey;
import io.kq.cli.migration.KafkaAccess.UserMechanism;
import io.kq.protocol.acl.AclBinding;
import io.kq.protocol.acl.AclOperation;
import io.kq.protocol.acl.AclPermission;
import io.kq.protocol.acl.PatternType;
import io.kq.protocol.acl.Principal;
import io.kq.protocol.acl.ResourceType;
import io.kq.protocol.quota.QuotaEntity;
import io.kq.protocol.quota.QuotaKind;
import io.kq.protocol.scram.ScramCredential;
import io.kq.protocol.scram.ScramMechanism;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Kafka's users, ACLs and quotas in kq's terms.
 *
 * @param unsupported a sentence for each that kq cannot store
 */
record ImportPlan(
        SortedMap<String, List<ScramCredential>> users,
        SortedSet<AclBinding> acls,
        SortedMap<QuotaEntity, Map<String, Optional<Double>>> quotas,
        List<String> unsupported) {

    /** Each list is in the order of Kafka's codes, which start at the number beside it. */
    private record Codes<T>(String what, int first, List<T> values) {

        T of(byte code) {
            if (code < first || code >= first + values.size()) {
                throw new IllegalArgumentException("kq does not know the " + what + " " + code);
            }
            return values.get(code - first);
        }
    }

    private static final Codes<ScramMechanism> MECHANISMS =
            new Codes<>(
                    "mechanism",
                    1,
                    List.of(ScramMechanism.SCRAM_SHA_256, ScramMechanism.SCRAM_SHA_512));
    private static final Codes<ResourceType> RESOURCE_TYPES =
            new Codes<>(
                    "resource type",
                    2,
                    List.of(
                            ResourceType.TOPIC,
                            ResourceType.GROUP,
                            ResourceType.CLUSTER,
                            ResourceType.TRANSACTIONAL_ID,
                            ResourceType.DELEGATION_TOKEN,
                            ResourceType.USER));
    private static final Codes<PatternType> PATTERN_TYPES =
            new Codes<>("pattern type", 3, List.of(PatternType.LITERAL, PatternType.PREFIXED));
    private static final Codes<AclPermission> PERMISSIONS =
            new Codes<>("permission", 2, List.of(AclPermission.DENY, AclPermission.ALLOW));
    private static final Codes<AclOperation> OPERATIONS =
            new Codes<>(
                    "operation",
                    2,
                    List.of(
                            AclOperation.ALL,
                            AclOperation.READ,
                            AclOperation.WRITE,
                            AclOperation.CREATE,
                            AclOperation.DELETE,
                            AclOperation.ALTER,
                            AclOperation.DESCRIBE,
                            AclOperation.CLUSTER_ACTION,
                            AclOperation.DESCRIBE_CONFIGS,
                            AclOperation.ALTER_CONFIGS,
                            AclOperation.IDEMPOTENT_WRITE,
                            AclOperation.CREATE_TOKENS,
                            AclOperation.DESCRIBE_TOKENS,
                            AclOperation.TWO_PHASE_COMMIT));

    private static final String USER = "user";
    private static final String CLIENT_ID = "client-id";
    private static final String IP = "ip";

    static ImportPlan of(KafkaAccess kafka) {
        ImportPlan plan =
                new ImportPlan(
                        new TreeMap<>(), new TreeSet<>(), new TreeMap<>(), new ArrayList<>());
        kafka.credentials()
                .forEach((key, credential) ->
                        plan.attempt(
                                "a credential of the user " + key.user(),
                                () -> plan.add(key, credential)));
        for (Acl acl : kafka.acls()) {
            plan.attempt(
                    "an ACL of " + acl.principal() + " on " + acl.resourceName(),
                    () -> plan.add(acl));
        }
        kafka.quotas()
                .forEach((key, value) -> plan.attempt(describe(key), () -> plan.add(key, value)));
        if (kafka.delegationTokenCount() > 0) {
            plan.unsupported.add(
                    kafka.delegationTokenCount() + " delegation token(s): kq has none");
        }
        return plan;
    }

    int quotaCount() {
        return quotas.values().stream().mapToInt(Map::size).sum();
    }

    private void attempt(String what, Runnable conversion) {
        try {
            conversion.run();
        } catch (IllegalArgumentException e) {
            unsupported.add(what + ": " + e.getMessage());
        }
    }

    private static void requireNo(Optional<String> problem) {
        if (problem.isPresent()) {
            throw new IllegalArgumentException(problem.get());
        }
    }

    private void add(UserMechanism key, Credential stored) {
        ScramCredential credential =
                new ScramCredential(
                        MECHANISMS.of(key.mechanism()),
                        stored.iterations(),
                        stored.salt(),
                        stored.storedKey(),
                        stored.serverKey());
        requireNo(credential.problem());
        users.computeIfAbsent(key.user(), user -> new ArrayList<>()).add(credential);
    }

    private void add(Acl acl) {
        AclBinding binding =
                new AclBinding(
                        RESOURCE_TYPES.of(acl.resourceType()),
                        acl.resourceName(),
                        PATTERN_TYPES.of(acl.patternType()),
                        Principal.parse(acl.principal()),
                        OPERATIONS.of(acl.operation()),
                        PERMISSIONS.of(acl.permission()),
                        acl.host());
        requireNo(binding.problem());
        acls.add(binding);
    }

    private void add(QuotaKey key, double value) {
        if (!Set.of(USER, CLIENT_ID, IP).containsAll(key.entity().keySet())) {
            throw new IllegalArgumentException(
                    "kq has quotas only for users, client ids and IP addresses");
        }
        if (key.entity().containsValue(Optional.of(QuotaEntity.DEFAULT))) {
            throw new IllegalArgumentException("kq has no quotas for an empty name");
        }
        if (QuotaKind.find(key.name()).isEmpty()) {
            throw new IllegalArgumentException("kq does not have this quota");
        }
        QuotaEntity entity = new QuotaEntity(part(key, USER), part(key, CLIENT_ID), part(key, IP));
        requireNo(entity.problem());
        quotas.computeIfAbsent(entity, absent -> new TreeMap<>())
                .put(key.name(), Optional.of(value));
    }

    private static Optional<String> part(QuotaKey key, String type) {
        return Optional.ofNullable(key.entity().get(type))
                .map(name -> name.orElse(QuotaEntity.DEFAULT));
    }

    private static String describe(QuotaKey key) {
        StringBuilder text = new StringBuilder("the quota " + key.name() + " of");
        key.entity()
                .forEach((type, name) -> text.append(" " + type + "=" + name.orElse("<default>")));
        return text.toString();
    }
}
