package io.kq.mirror;

import static org.apache.kafka.common.acl.AclPermissionType.ALLOW;
import static org.apache.kafka.common.acl.AclPermissionType.DENY;
import static org.apache.kafka.common.resource.ResourceType.GROUP;
import static org.apache.kafka.common.resource.ResourceType.TOPIC;
import static org.apache.kafka.common.resource.ResourceType.TRANSACTIONAL_ID;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kq.broker.kafka.testing.KafkaCluster;
import io.kq.client.KqAdmin;
import io.kq.protocol.mirror.MirrorSelection;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.errors.InvalidRequestException;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A mirror into a node that has an application of its own. */
class MirrorAccessIT {

    @TempDir private Path directory;

    /** A name that ends in '-' is a prefix. */
    private static AclBinding acl(
            AclPermissionType permission, String user, ResourceType type, String name) {
        return new AclBinding(
                new ResourcePattern(
                        type,
                        name,
                        name.endsWith("-") ? PatternType.PREFIXED : PatternType.LITERAL),
                new AccessControlEntry("User:" + user, "*", AclOperation.ALL, permission));
    }

    @Test
    void theSourcesPatternsReachNoTopicGroupOrTransactionalIdOfTheTarget() throws Exception {
        try (KafkaCluster east = Operator.startNodes(directory.resolve("east"), 1, directory);
                KafkaCluster west = Operator.startNodes(directory.resolve("west"), 1, directory);
                Side source = Side.of(east);
                Side target = Side.of(west);
                KqAdmin admin = Operator.connect(west)) {
            target.create("hr-payroll", Map.of());
            target.commit("hr-readers", "hr-payroll", 0);
            try (var producer = target.transactional("hr-writer")) {
                producer.abortTransaction();
            }
            source.create("orders", Map.of());
            source.commit("audit", "orders", 0);
            source.admin()
                    .createAcls(
                            List.of(
                                    acl(ALLOW, "audit", TOPIC, "*"),
                                    acl(ALLOW, "audit", GROUP, "*"),
                                    acl(ALLOW, "audit", TRANSACTIONAL_ID, "hr-"),
                                    acl(ALLOW, "audit", TRANSACTIONAL_ID, "audit-"),
                                    acl(DENY, "hr", TOPIC, "hr-")))
                    .all()
                    .get();
            source.writeFile(directory, "old");
            Operator operator = new Operator(admin, "old");

            operator.create(MirrorSelection.ALL);
            operator.awaitFinding("mirror_access");

            assertThat(operator.describe().problems())
                    .anyMatch(line -> line.contains("--accept access:User:audit"));
            assertThat(operator.accepting("access:User:audit").verify()).isEmpty();
            operator.accepting("access:User:audit").promote(false);
            assertThat(target.admin().describeAcls(AclBindingFilter.ANY).values().get())
                    .containsExactlyInAnyOrder(
                            acl(ALLOW, "audit", TOPIC, "orders"),
                            acl(ALLOW, "audit", GROUP, "audit"),
                            acl(ALLOW, "audit", TRANSACTIONAL_ID, "audit-"));
        }
    }

    @Test
    void aKafkaClientIsToldWhyItsGrantWouldComeUnderACopiedPrefix() throws Exception {
        try (KafkaCluster east = Operator.startNodes(directory.resolve("east"), 1, directory);
                KafkaCluster west = Operator.startNodes(directory.resolve("west"), 1, directory);
                Side source = Side.of(east);
                Side target = Side.of(west);
                KqAdmin admin = Operator.connect(west)) {
            source.create("orders", Map.of());
            source.admin().createAcls(List.of(acl(ALLOW, "shop", GROUP, "app-"))).all().get();
            source.writeFile(directory, "old");
            new Operator(admin, "old").create(MirrorSelection.ALL);
            target.create("payroll", Map.of());

            List<AclBinding> own =
                    List.of(acl(ALLOW, "hr", TOPIC, "payroll"), acl(ALLOW, "hr", GROUP, "app-hr"));

            assertThatThrownBy(() -> target.admin().createAcls(own).all().get())
                    .hasCauseInstanceOf(InvalidRequestException.class)
                    .hasMessageContainingAll("User:shop", "'app-hr'", "--accept scope:payroll");
        }
    }
}
