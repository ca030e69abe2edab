package io.kq.metadata.image;

import static io.kq.protocol.quota.QuotaKind.CONSUMER_BYTE_RATE;
import static io.kq.protocol.quota.QuotaKind.PRODUCER_BYTE_RATE;
import static org.assertj.core.api.Assertions.assertThat;

import io.kq.metadata.image.QuotasImage.Limit;
import io.kq.metadata.record.MetadataRecord;
import io.kq.metadata.record.MetadataRecord.QuotaChanged;
import io.kq.protocol.quota.QuotaEntity;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class QuotasImageTest {

    private static final String EACH = QuotaEntity.DEFAULT;

    /** From the weakest to the strongest, as Kafka has them. */
    private static final List<QuotaEntity> RISING =
            List.of(
                    entity(null, EACH),
                    entity(null, "app"),
                    entity(EACH, null),
                    entity(EACH, EACH),
                    entity(EACH, "app"),
                    entity("alice", null),
                    entity("alice", EACH),
                    entity("alice", "app"));

    private static QuotaEntity entity(@Nullable String user, @Nullable String clientId) {
        return new QuotaEntity(Optional.ofNullable(user), Optional.ofNullable(clientId));
    }

    private static QuotaChanged set(QuotaEntity entity, double rate) {
        return new QuotaChanged(entity, PRODUCER_BYTE_RATE.key(), Optional.of(rate));
    }

    @Test
    void mostSpecificQuotaApplies() {
        QuotasImage quotas = QuotasImage.EMPTY;
        assertThat(quotas.limit(PRODUCER_BYTE_RATE, "alice", "app")).isEmpty();
        for (int i = 0; i < RISING.size(); i++) {
            quotas = quotas.with(set(RISING.get(i), i + 1));
            assertThat(quotas.limit(PRODUCER_BYTE_RATE, "alice", "app"))
                    .as("%s", RISING.get(i))
                    .map(limit -> (long) limit.rate())
                    .contains(i + 1L);
        }
        assertThat(quotas.limit(CONSUMER_BYTE_RATE, "alice", "app")).isEmpty();
    }

    @Test
    void defaultQuotaIsChargedPerUserOrClient() {
        QuotasImage each = QuotasImage.EMPTY.with(set(entity(EACH, null), 7));
        assertThat(each.limit(PRODUCER_BYTE_RATE, "alice", "app"))
                .contains(new Limit(entity("alice", null), 7));
        QuotasImage eachPair = each.with(set(entity(EACH, EACH), 8));
        assertThat(eachPair.limit(PRODUCER_BYTE_RATE, "alice", "app"))
                .contains(new Limit(entity("alice", "app"), 8));
        QuotasImage eachClient = QuotasImage.EMPTY.with(set(entity(null, EACH), 9));
        assertThat(eachClient.limit(PRODUCER_BYTE_RATE, "alice", "app"))
                .contains(new Limit(entity(null, "app"), 9));
        assertThat(eachClient.limit(PRODUCER_BYTE_RATE, "alice", ""))
                .as("a client that does not say what it is called")
                .contains(new Limit(entity(null, ""), 9));
    }

    @Test
    void isRestoredFromItsRecordsAndKeepsNoEmptyEntries() {
        MetadataImage image = MetadataImage.EMPTY;
        List<MetadataRecord> records =
                RISING.stream().<MetadataRecord>map(entity -> set(entity, 5)).toList();
        MetadataImage set = ImageTransition.applyStrictly(image, records).after();
        List<MetadataRecord> snapshot = new ArrayList<>();
        ImageRecords.of(set).forEachRemaining(snapshot::add);
        assertThat(ImageRecords.restore(snapshot, 0, 0).quotas()).isEqualTo(set.quotas());

        QuotasImage gone = set.quotas();
        assertThat(gone.with(set(RISING.get(0), 5))).isSameAs(gone);
        for (QuotaEntity entity : RISING) {
            gone = gone.with(new QuotaChanged(entity, PRODUCER_BYTE_RATE.key(), Optional.empty()));
        }
        assertThat(gone.isEmpty()).isTrue();
    }
}
