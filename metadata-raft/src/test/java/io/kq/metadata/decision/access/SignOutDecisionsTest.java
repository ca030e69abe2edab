package io.kq.metadata.decision.access;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kq.metadata.decision.Decision;
import io.kq.metadata.image.ImageRecords;
import io.kq.metadata.image.MetadataImage;
import io.kq.metadata.record.MetadataRecord;
import io.kq.metadata.record.SignOut;
import io.kq.metadata.record.SignOutChanged;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class SignOutDecisionsTest {
    private MetadataImage image = MetadataImage.EMPTY;

    private boolean store(SignOut signOut, long nowMillis) {
        Decision<Boolean> decision = SignOutDecisions.store(signOut, image, nowMillis);
        List<MetadataRecord> snapshotAndLog = new ArrayList<>();
        ImageRecords.of(image).forEachRemaining(snapshotAndLog::add);
        snapshotAndLog.addAll(decision.records());
        image = ImageRecords.restore(snapshotAndLog, 1, 1);
        return decision.reply();
    }

    @Test
    void aDelayedOrRepeatedSignOutRevivesNoToken() {
        assertThat(store(new SignOut("alice", 20, 120), 30)).isTrue();
        assertThat(store(new SignOut("alice", 20, 120), 30)).isFalse();
        assertThat(store(new SignOut("alice", 10, 500), 30)).isTrue();
        assertThat(store(new SignOut("bob", 5, 600), 400)).isTrue();

        assertThat(image.users().hasSignedOut("alice", 20)).isTrue();
        assertThat(image.users().hasSignedOut("alice", 21)).isFalse();
        assertThat(image.users().hasSignedOut("bob", 20)).isFalse();
    }

    @Test
    void onlyExpiredSignOutsMakeRoom() {
        image =
                ImageRecords.restore(
                        IntStream.range(0, SignOutDecisions.USERS_MAX)
                                .<MetadataRecord>mapToObj(i ->
                                        new SignOutChanged(new SignOut("u" + i, 1, 100 + i), true))
                                .toList(),
                        1,
                        1);
        SignOut another = new SignOut("alice", 90, 200);

        assertThatThrownBy(() -> store(another, 100)).hasMessageContaining("10000 users");
        assertThat(store(new SignOut("u7", 90, 200), 100)).isTrue();
        assertThat(store(another, 101)).isTrue();
        assertThat(image.users().signOuts()).containsKeys("alice", "u1").doesNotContainKey("u0");
    }
}
