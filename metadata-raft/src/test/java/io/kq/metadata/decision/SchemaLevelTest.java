package io.kq.metadata.decision;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kq.metadata.image.ImageRecords;
import io.kq.metadata.image.MetadataImage;
import io.kq.metadata.record.FeatureLevel;
import io.kq.metadata.record.MetadataRecord;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.acl.AclBinding;
import io.kq.protocol.acl.AclOperation;
import io.kq.protocol.acl.AclPermission;
import io.kq.protocol.acl.PatternType;
import io.kq.protocol.acl.Principal;
import io.kq.protocol.acl.ResourceType;
import io.kq.protocol.config.SchemaRules;
import io.kq.protocol.schema.RegistryRecord;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** What an older node cannot apply is written only once all nodes can. */
class SchemaLevelTest {

    private static final MetadataImage OLDER =
            ImageRecords.restore(
                    List.of(
                            new MetadataRecord.ClusterCreated("c", 0, 1, 0),
                            new MetadataRecord.FeatureLevelChanged(
                                    FeatureLevel.METADATA, FeatureLevel.METADATA_SCHEMAS - 1)),
                    1,
                    1);

    private static void assertNeedsUpgrade(Runnable decision) {
        assertThatThrownBy(decision::run)
                .isInstanceOfSatisfying(
                        RejectedException.class,
                        rejection ->
                                assertThat(rejection.code()).isEqualTo(ErrorCode.UPGRADE_NEEDED));
    }

    @Test
    void theRegistrysTopicAndValidationNeedTheLevel() {
        assertNeedsUpgrade(() ->
                SchemaTopic.completed(
                        new MetadataOperation.CreateTopic(
                                RegistryRecord.TOPIC, 0, 0, List.of(), Map.of(), false, true),
                        OLDER));
        SchemaRules.CONFIGS.forEach(config ->
                assertNeedsUpgrade(() ->
                        ConfigLevels.requireForTopic(config.key(), config.defaultValue(), OLDER)));
    }

    @Test
    void anAclOnASubjectNeedsTheLevel() {
        AclBinding acl =
                new AclBinding(
                        ResourceType.SUBJECT,
                        "s",
                        PatternType.LITERAL,
                        new Principal("alice"),
                        AclOperation.READ,
                        AclPermission.ALLOW);
        assertThat(new MetadataRecord.AclCreated(acl).readableFrom())
                .isEqualTo(FeatureLevel.METADATA_SCHEMAS);
    }
}
