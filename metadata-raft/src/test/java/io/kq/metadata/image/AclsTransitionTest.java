package io.kq.metadata.image;

import static io.kq.metadata.image.Images.apply;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kq.metadata.record.MetadataRecord;
import io.kq.metadata.record.MetadataRecord.AclCreated;
import io.kq.metadata.record.MetadataRecord.AclDeleted;
import io.kq.protocol.acl.AclBinding;
import io.kq.protocol.acl.AclOperation;
import io.kq.protocol.acl.AclPermission;
import io.kq.protocol.acl.AclRules;
import io.kq.protocol.acl.PatternType;
import io.kq.protocol.acl.Principal;
import io.kq.protocol.acl.ResourceType;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class AclsTransitionTest {

    private static final Principal ALICE = new Principal("alice");
    private static final AclBinding READ = binding(AclOperation.READ);
    private static final AclBinding WRITE = binding(AclOperation.WRITE);

    private final MetadataImage empty = Images.withBrokers(1);
    private final MetadataImage reading = apply(empty, new AclCreated(READ)).after();

    private static AclBinding binding(AclOperation operation) {
        return new AclBinding(
                ResourceType.TOPIC,
                "orders",
                PatternType.LITERAL,
                ALICE,
                operation,
                AclPermission.ALLOW);
    }

    @Test
    void imageAuthorizesByItsAcls() {
        assertThat(empty.acls()).isSameAs(AclRules.NONE);
        assertThat(reading.acls().allows(ALICE, AclOperation.READ, ResourceType.TOPIC, "orders"))
                .isTrue();
        assertThat(apply(reading, new AclDeleted(READ)).after().acls()).isEqualTo(AclRules.NONE);
    }

    @Test
    void recordsOfOneBatchBuildOnEachOther() {
        MetadataImage after =
                apply(
                                reading,
                                new AclDeleted(READ),
                                new AclCreated(WRITE),
                                new AclCreated(READ),
                                new AclDeleted(WRITE))
                        .after();

        assertThat(after.acls()).isSameAs(reading.acls());
    }

    @Test
    void duplicateCreationOrDeletionHasNoEffect() {
        assertThat(apply(reading, new AclCreated(READ)).after().acls()).isSameAs(reading.acls());
        for (MetadataRecord idle : List.of(new AclCreated(READ), new AclDeleted(WRITE))) {
            assertThatThrownBy(() -> ImageTransition.applyStrictly(reading, List.of(idle)))
                    .isInstanceOf(IllegalArgumentException.class);
        }
    }

    @Test
    void snapshotRoundTripsWithAndWithoutAcls() {
        for (MetadataImage image : List.of(empty, reading)) {
            List<MetadataRecord> records = new ArrayList<>();
            ImageRecords.of(image).forEachRemaining(records::add);

            assertThat(ImageRecords.restore(records, image.index(), image.term())).isEqualTo(image);
        }
    }
}
