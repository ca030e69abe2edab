package io.kq.protocol.mirror;

import static io.kq.protocol.scram.ScramMechanism.SCRAM_SHA_256;
import static io.kq.protocol.scram.ScramMechanism.SCRAM_SHA_512;
import static org.assertj.core.api.Assertions.assertThat;

import io.kq.protocol.TopicIdPartition;
import io.kq.protocol.TopicPartition;
import io.kq.protocol.acl.AclBinding;
import io.kq.protocol.acl.AclOperation;
import io.kq.protocol.acl.AclPermission;
import io.kq.protocol.acl.PatternType;
import io.kq.protocol.acl.Principal;
import io.kq.protocol.acl.ResourceType;
import io.kq.protocol.acl.UserMembership;
import io.kq.protocol.mirror.MirrorNotes.Loss;
import io.kq.protocol.mirror.MirrorNotes.Origin;
import io.kq.protocol.quota.QuotaEntity;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** The texts are those that releases store, as {@code KIND|key|value}. Never change one. */
class MirrorNotesTest {
    private static final String ID = "00000000-0000-0001-0000-000000000002";
    private static final TopicIdPartition BY_ID = new TopicIdPartition(UUID.fromString(ID), 3);
    private static final TopicPartition BY_NAME = new TopicPartition("orders", 3);

    private static <V> void assertStored(MirrorNotes.Key<V> key, V value, String expected) {
        MirrorNote note = key.note("old", value);
        assertThat(note.kind().name() + "|" + note.key() + "|" + note.value()).isEqualTo(expected);
        assertThat(key.parse(expected.substring(expected.lastIndexOf('|') + 1))).isEqualTo(value);
        assertThat(key.removal("old"))
                .isEqualTo(new MirrorNote("old", note.kind(), note.key(), ""));
    }

    private static void assertFlag(MirrorNotes.Key<Boolean> key, String expected) {
        assertStored(key, true, expected + "|true");
    }

    private static void assertEntry(MirrorNotes.Key<Origin> key, String expected) {
        assertStored(key, Origin.UNKNOWN, expected + "|true");
    }

    @Test
    void aclsAndMembershipsKeepTheirKeys() {
        assertEntry(
                MirrorNotes.acl(
                        new AclBinding(
                                ResourceType.TOPIC,
                                "orders",
                                PatternType.LITERAL,
                                new Principal("alice"),
                                AclOperation.READ,
                                AclPermission.ALLOW)),
                "ACL|The ACL ALLOW User:alice READ on LITERAL TOPIC 'orders' from *");
        assertEntry(
                MirrorNotes.acl(
                        new AclBinding(
                                ResourceType.TRANSACTIONAL_ID,
                                "pay-",
                                PatternType.PREFIXED,
                                Principal.group("staff"),
                                AclOperation.ALL,
                                AclPermission.DENY,
                                "10.0.0.0/8")),
                "ACL|The ACL DENY Group:staff ALL on PREFIXED TRANSACTIONAL_ID 'pay-' from"
                        + " 10.0.0.0/8");
        assertEntry(
                MirrorNotes.membership(new UserMembership("staff", "bob")),
                "ACL|The membership of user 'bob' in group 'staff'");
    }

    @Test
    void quotasAndGroupConfigsKeepTheirKeys() {
        assertEntry(
                MirrorNotes.quota(
                        new QuotaEntity(Optional.of("alice"), Optional.empty()),
                        "producer_byte_rate"),
                "QUOTA|The quota producer_byte_rate of user-principal 'alice'");
        assertEntry(
                MirrorNotes.quota(
                        new QuotaEntity(Optional.of(""), Optional.of("app")), "request_percentage"),
                "QUOTA|The quota request_percentage of the default user-principal, client-id"
                        + " 'app'");
        assertEntry(
                MirrorNotes.quota(
                        new QuotaEntity(Optional.empty(), Optional.of("")), "consumer_byte_rate"),
                "QUOTA|The quota consumer_byte_rate of the default client-id");
        assertEntry(
                MirrorNotes.groupConfig("jobs", "share.ordering"),
                "GROUP_CONFIG|The config share.ordering of group 'jobs'");
    }

    @Test
    void usersKeepTheirKeys() {
        assertEntry(MirrorNotes.user("alice"), "USER|User 'alice'");
        assertEntry(
                MirrorNotes.mechanism("alice", SCRAM_SHA_256),
                "USER|The mechanism SCRAM-SHA-256 of user 'alice'");
        assertEntry(
                MirrorNotes.credential("alice", SCRAM_SHA_512),
                "USER|The SCRAM-SHA-512 credential of user 'alice'");
    }

    @Test
    void originsAndAcceptedDifferencesKeepTheTextsOfLevel10() {
        assertStored(MirrorNotes.user("bob"), Origin.CREATED, "USER|User 'bob'|created");
        assertStored(MirrorNotes.user("bob"), Origin.ADOPTED, "USER|User 'bob'|adopted");
        assertFlag(MirrorNotes.accepted("access:User:bob"), "ACL|Accepted access:User:bob");
        assertThat(MirrorNotes.acceptedName("Accepted scope")).contains("scope");
        assertThat(MirrorNotes.acceptedName("The membership of user 'a' in group 'b'")).isEmpty();
    }

    @Test
    void theRegistrysNotesKeepTheirKeys() {
        assertFlag(MirrorNotes.REGISTRY_IMPORTING, "REGISTRY|mode");
        assertFlag(MirrorNotes.REGISTRY_WAS_EMPTY, "REGISTRY|empty");
        assertFlag(MirrorNotes.REGISTRY_REVERSED, "REGISTRY|reversed");
        assertFlag(MirrorNotes.REGISTRY_SHARED, "REGISTRY|shared");
        assertFlag(MirrorNotes.LATE_SCHEMAS, "LATE_SCHEMAS|registry");
    }

    @Test
    void topicsKeepTheirKeysAndValues() {
        assertFlag(MirrorNotes.fence("orders"), "FENCE|orders");
        assertFlag(MirrorNotes.cutover("orders"), "CUTOVER|orders");
        assertFlag(MirrorNotes.uncopied("orders"), "UNCOPIED|orders");
        assertFlag(MirrorNotes.deviation("It differs."), "DEVIATION|It differs.");
        assertStored(
                MirrorNotes.retention("orders", "retention.ms"),
                -1L,
                "RETENTION|orders retention.ms|-1");
        assertStored(
                MirrorNotes.sourceStart(BY_ID),
                40L,
                "RETENTION|" + ID + "-" + BY_ID.partition() + " log.start.offset|40");
        assertStored(
                MirrorNotes.failoverHold(BY_ID.topicId()),
                List.of("compact,delete", "5000", "", "", ""),
                "FAILOVER_HOLD|" + ID + "|compact,delete;5000;;;");
        assertStored(
                MirrorNotes.failoverHold(BY_ID.topicId()),
                List.of("", "", "", "", ""),
                "FAILOVER_HOLD|" + ID + "|;;;;");
    }

    @Test
    void partitionsKeepTheirKeysAndValues() {
        assertFlag(MirrorNotes.matched(BY_ID), "MATCHED|" + ID + "-3");
        assertStored(MirrorNotes.stop(BY_ID), "It differs.", "STOP|" + ID + "-3|It differs.");
        assertStored(MirrorNotes.gap(BY_NAME), "Skipped 5.", "GAP|orders-3|Skipped 5.");
        assertStored(MirrorNotes.compactable(BY_ID), 42L, "COMPACTABLE|" + ID + "-3|42");
        assertStored(MirrorNotes.loss(BY_NAME), new Loss(9, -1, ""), "LOSS|orders-3|9 -1 ");
        assertStored(
                MirrorNotes.loss(BY_NAME),
                new Loss(9, 20, "Aborted one."),
                "LOSS|orders-3|9 20 Aborted one.");
    }

    @Test
    void aLongLossIsTruncated() {
        Loss loss = new Loss(9, 20, "x".repeat(2_000));

        assertThat(MirrorNotes.loss(BY_NAME).note("old", loss).value()).hasSize(1_000);
    }
}
