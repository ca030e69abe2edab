package io.kq.broker.kafka.security;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kq.broker.kafka.testing.KafkaCluster;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Authorization on a node without authentication or super users. */
class AnonymousAclsIT {

    private static AclBinding deletion(String topic, String principal) {
        return new AclBinding(
                new ResourcePattern(ResourceType.TOPIC, topic, PatternType.LITERAL),
                new AccessControlEntry(
                        principal, "*", AclOperation.DELETE, AclPermissionType.ALLOW));
    }

    @Test
    void aResourceIsOpenUntilItHasAnAclForAnybody(@TempDir Path directory) throws Exception {
        try (KafkaCluster node =
                        KafkaCluster.start(
                                directory,
                                1,
                                "authorization.enabled=true",
                                "allow.everyone.if.no.acl.found=true");
                Admin admin = node.admin()) {
            admin.createTopics(
                            Stream.of("open", "own", "shared", "closed")
                                    .map(name -> new NewTopic(name, 1, (short) 1))
                                    .toList())
                    .all()
                    .get();
            admin.createAcls(
                            List.of(
                                    deletion("own", "User:ANONYMOUS"),
                                    deletion("shared", "User:*"),
                                    deletion("closed", "Group:ops")))
                    .all()
                    .get();

            admin.deleteTopics(List.of("open", "own", "shared")).all().get();
            assertThatThrownBy(admin.deleteTopics(List.of("closed")).all()::get)
                    .hasCauseInstanceOf(TopicAuthorizationException.class);
        }
    }
}
