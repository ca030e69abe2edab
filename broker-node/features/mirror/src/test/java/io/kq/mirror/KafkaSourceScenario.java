package io.kq.mirror;

import static io.kq.runtime.Eventually.eventually;
import static java.util.Objects.requireNonNull;
import static org.apache.kafka.common.acl.AclPermissionType.ALLOW;
import static org.apache.kafka.common.acl.AclPermissionType.DENY;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kq.broker.kafka.testing.KafkaCluster;
import io.kq.client.KqAdmin;
import io.kq.mirror.source.ControllerContact;
import io.kq.mirror.source.Source;
import io.kq.mirror.source.SourceCluster;
import io.kq.mirror.work.Cancellation;
import io.kq.protocol.mirror.MirrorCommand;
import io.kq.protocol.mirror.MirrorSelection;
import io.kq.protocol.mirror.MirrorSelection.Part;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** Migrates from real brokers. {@code system-tests/mirror.sh} fetches them and runs this. */
class KafkaSourceScenario {

    private static final MirrorCommand PREVIEW =
            new MirrorCommand.Create(MirrorSelection.ALL, false, false, true);

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path directory;

    @TestFactory
    Stream<DynamicTest> everyVersionIsMigrated() {
        return Stream.of(System.getProperty("kq.kafka.versions").split(" ", -1))
                .map(version ->
                        DynamicTest.dynamicTest("Kafka " + version, () -> migrate(version)));
    }

    private void migrate(String version) throws Exception {
        try (ApacheKafka kafka = new ApacheKafka(directory.resolve(version), version)) {
            kafka.start();
            try (KafkaCluster kq =
                    Operator.startNodes(directory.resolve(version + "-kq"), 1, directory)) {
                kafka.awaitStarted();
                try (KqAdmin admin = Operator.connect(kq);
                        Side source = new Side(kafka.client("admin"));
                        Side app = new Side(kafka.client("app"));
                        Side target = Side.of(kq)) {
                    Operator operator = new Operator(admin, "old");
                    Migration migration =
                            new Migration(source, target, operator, version.startsWith("4."));
                    fenceWithoutAcls(kafka, source, target, new Operator(admin, "bare"));
                    migration.fill();
                    previewWithoutRights(kafka, app, operator);
                    migrateAsTenant(app, target, new Operator(admin, "tenant"));
                    source.writeFile(directory, "old");
                    assertThat(operator.run(PREVIEW).warnings())
                            .anyMatch(line -> line.startsWith("User 'app' cannot log in"));
                    migration.copy(MirrorSelection.ALL);
                    if (kafka.usesZooKeeper()) {
                        copyOldFormats(source, target, operator);
                    }
                    recreate(source, target, operator);
                    migration.follow();
                    migration.promote();
                    assertThatThrownBy(() ->
                                    app.write(
                                            Map.of("enable.idempotence", false),
                                            "orders",
                                            "fenced"))
                            .hasCauseInstanceOf(TopicAuthorizationException.class);
                    assertThat(app.values("orders")).contains("f5");
                    if (version.startsWith("4.")) {
                        stopAlone(
                                source,
                                app,
                                target,
                                new Operator(admin, "local").accepting("access:User:local"));
                    }
                    assertThat(probe("old")).containsExactly(ControllerContact.CONFIRMED);
                    assertThat(probe("tenant")).containsExactly(ControllerContact.CONFIRMED);
                    if (kafka.usesZooKeeper()) {
                        kafka.killZooKeeper();
                        assertThat(probe("old")).containsExactly(ControllerContact.CUT_OFF);
                    }
                }
            }
        }
    }

    private Collection<ControllerContact> probe(String mirror) {
        try (Source source = new Source(directory, mirror, new Cancellation())) {
            SourceCluster.Topic orders = requireNonNull(source.cluster().topics().get("orders"));
            return source.controllerContacts(List.of(orders)).values();
        }
    }

    private void fenceWithoutAcls(ApacheKafka kafka, Side source, Side target, Operator operator)
            throws Exception {
        source.create("bare", Map.of());
        source.writeFile(directory, operator.mirror());
        operator.create(MirrorSelection.ALL);
        if (kafka.setsDefaultAccess()) {
            assertThatThrownBy(() -> operator.promote(true))
                    .hasMessageContaining("could lock its consumers");
            assertThat(operator.verify())
                    .anyMatch(line -> line.contains("access:allow.everyone.if.no.acl.found"));
        } else {
            operator.promote(true);
            target.admin().deleteTopics(List.of("bare")).all().get();
        }
        operator.run(new MirrorCommand.Delete(true));
        assertThat(source.admin().deleteAcls(List.of(AclBindingFilter.ANY)).all().get())
                .hasSize(kafka.setsDefaultAccess() ? 0 : 1);
        source.admin().deleteTopics(List.of("bare")).all().get();
    }

    private void previewWithoutRights(ApacheKafka kafka, Side app, Operator operator)
            throws IOException {

        app.writeFile(directory, "old");
        assertThat(String.join("\n", operator.run(PREVIEW).differences()))
                .contains("read the ACLs", "read the quotas", "CLUSTER_AUTHORIZATION_FAILED");
        Files.write(
                directory.resolve("old.properties"),
                kafka.client("unknown").entrySet().stream().map(Object::toString).toList());
        assertThatThrownBy(() -> operator.run(PREVIEW))
                .hasMessageContaining("Authentication failed")
                .hasMessageNotContaining("secret");
    }

    private void migrateAsTenant(Side app, Side target, Operator operator) throws Exception {
        app.create("tenant", Map.of());
        app.write(Map.of("enable.idempotence", false), "tenant", "mine");
        app.writeFile(directory, operator.mirror());
        Set<Part> skipped = Set.of(Part.ACLS, Part.QUOTAS, Part.USERS, Part.GROUP_CONFIGS);
        operator.create(
                new MirrorSelection(
                        List.of("tenant"), List.of(), List.of(), List.of(), skipped, false, 0));
        assertThat(operator.promote(false).unchecked()).hasSameSizeAs(skipped);
        assertThat(target.values("tenant")).containsExactly("mine");
        operator.run(new MirrorCommand.Delete(false));
        app.admin().deleteTopics(List.of("tenant")).all().get();
    }

    private static void copyOldFormats(Side source, Side target, Operator operator)
            throws Exception {
        for (String format : List.of("0.9.0", "0.10.2")) {
            source.create(format, Map.of("message.format.version", format));
            for (String codec : List.of("none", "gzip", "snappy", "lz4")) {
                source.write(
                        Map.of("enable.idempotence", false, "compression.type", codec),
                        format,
                        "a",
                        "b",
                        codec);
            }
            operator.awaitEnd(format, 12);
            assertThat(target.contents(format)).isEqualTo(source.contents(format));
        }
    }

    /** Without topic ids, only the records show it. */
    private static void recreate(Side source, Side target, Operator operator) throws Exception {
        source.create("reborn", Map.of());
        source.write("reborn", "old");
        operator.awaitEnd("reborn", 1);
        operator.run(new MirrorCommand.Pause());
        source.admin().deleteTopics(List.of("reborn")).all().get();
        eventually(
                "the topic is created again",
                () ->
                        source.admin()
                                .createTopics(List.of(new NewTopic("reborn", 1, (short) 1)))
                                .all()
                                .toCompletionStage()
                                .handle((done, failure) -> failure == null)
                                .toCompletableFuture()
                                .get());
        eventually("it has a leader", () -> source.end("reborn") == 0);
        source.write("reborn", "new", "newer");
        operator.resume();
        assertThat(operator.awaitStop("reborn")).contains("recreated");
        assertThat(target.values("reborn")).containsExactly("old");
        operator.run(new MirrorCommand.Resync(List.of("reborn")));
        operator.awaitEnd("reborn", 2);
    }

    /** A denied topic and an oversized batch, for a principal that is no super user. */
    private void stopAlone(Side source, Side app, Side target, Operator operator) throws Exception {
        int size = 56 << 20;
        source.admin()
                .createAcls(
                        Stream.of(AclOperation.DESCRIBE, AclOperation.DESCRIBE_CONFIGS)
                                .flatMap(operation ->
                                        Stream.of(
                                                acl(
                                                        ResourceType.CLUSTER,
                                                        "kafka-cluster",
                                                        operation,
                                                        ALLOW),
                                                acl(ResourceType.GROUP, "*", operation, ALLOW)))
                                .toList())
                .all()
                .get();
        for (String topic : List.of("t-denied", "t-large", "t-other")) {
            source.create(topic, Map.of("max.message.bytes", Integer.toString(2 * size)));
            source.write(topic, "first");
        }
        app.writeFile(directory, operator.mirror());
        assertThat(operator.create(MirrorSelection.ofTopics("t-.*")).differences()).isEmpty();
        operator.awaitEnd("t-large", 1);

        AclBinding denial = acl(ResourceType.TOPIC, "t-denied", AclOperation.READ, DENY);
        source.admin().createAcls(List.of(denial)).all().get();
        source.write(
                Map.of("max.request.size", 2 * size, "buffer.memory", 2 * size),
                "t-large",
                "x".repeat(size));
        source.write("t-other", "second");
        assertThat(operator.awaitStop("t-large")).contains("offset 1 is above the limit");
        assertThat(operator.awaitStop("t-denied")).contains("denies reading");
        source.write("t-denied", "second");
        source.commit("t-readers", "t-other", 2);
        operator.awaitEnd("t-other", 2);
        operator.awaitFinding("mirror_stopped");
        assertThat(operator.verify()).anyMatch(line -> line.contains("held back"));
        assertThat(target.committed("t-readers", "t-other")).isEqualTo(-1);

        source.admin().deleteAcls(List.of(denial.toFilter())).all().get();
        source.deleteBefore("t-large", 2);
        operator.resume();
        operator.awaitEnd("t-denied", 2);
        operator.awaitEnd("t-large", 2);
        eventually(
                "the offsets follow the copies",
                () -> target.committed("t-readers", "t-other") == 2);
    }

    private static AclBinding acl(
            ResourceType type, String name, AclOperation operation, AclPermissionType permission) {
        return new AclBinding(
                new ResourcePattern(type, name, PatternType.LITERAL),
                new AccessControlEntry("User:app", "*", operation, permission));
    }
}
