package io.kq.metadata.decision.access;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kq.metadata.decision.AlterMemberships;
import io.kq.metadata.image.ImageRecords;
import io.kq.metadata.image.MetadataImage;
import io.kq.metadata.record.MembershipChanged;
import io.kq.metadata.record.MetadataRecord;
import io.kq.metadata.restore.MetadataBackup;
import io.kq.protocol.acl.UserMembership;
import io.kq.protocol.backup.BackupText;
import java.util.List;
import org.junit.jupiter.api.Test;

class MembershipDecisionsTest {
    private static final UserMembership ALICE = new UserMembership("ops & dev", "CN=alice,O=x");
    private static final UserMembership BOB = new UserMembership("ops & dev", "bob");
    private static final MetadataImage IMAGE =
            ImageRecords.restore(List.of(new MembershipChanged(ALICE, true)), 1, 1);

    private static List<MetadataRecord> alter(
            List<UserMembership> added, List<UserMembership> removed) {
        return MembershipDecisions.alter(
                        new AlterMemberships(added, removed, false), IMAGE, new AccessLimit(1))
                .records();
    }

    @Test
    void writesOnlyWhatDiffersAndLimitsOnlyGrowth() {
        assertThat(alter(List.of(ALICE), List.of())).isEmpty();
        assertThat(alter(List.of(BOB, BOB), List.of(ALICE)))
                .containsExactly(
                        new MembershipChanged(ALICE, false), new MembershipChanged(BOB, true));
        assertThatThrownBy(() -> alter(List.of(BOB), List.of()))
                .hasMessageContaining("the limit is 1");
    }

    @Test
    void rejectsARemovalThatWouldRemoveNobody() {
        assertThatThrownBy(() -> alter(List.of(), List.of(ALICE, BOB)))
                .hasMessageContaining("'bob' is not a stored member");
        assertThatThrownBy(() -> alter(List.of(ALICE), List.of(ALICE)))
                .hasMessageContaining("both added");
    }

    @Test
    void backupFileHasTheMemberships() {
        String text = BackupText.of(MetadataBackup.of(IMAGE, 0));
        assertThat(BackupText.parse(text).rules().memberships()).containsExactly(ALICE);
    }
}
