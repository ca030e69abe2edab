package io.kq.broker.quota;

import static io.kq.protocol.quota.QuotaKind.CONSUMER_BYTE_RATE;
import static io.kq.protocol.quota.QuotaKind.PRODUCER_BYTE_RATE;
import static org.assertj.core.api.Assertions.assertThat;

import io.kq.metadata.image.ImageTransition;
import io.kq.metadata.image.MetadataImage;
import io.kq.metadata.record.MetadataRecord.QuotaChanged;
import io.kq.protocol.quota.QuotaEntity;
import io.kq.runtime.ManualClock;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ClientQuotasTest {

    private static final QuotaEntity ALICE =
            new QuotaEntity(Optional.of("alice"), Optional.empty());
    private static final QuotaEntity EACH_CLIENT =
            new QuotaEntity(Optional.empty(), Optional.of(QuotaEntity.DEFAULT));

    private final ManualClock clock = new ManualClock();
    private final ClientQuotas quotas = new ClientQuotas(() -> this.image.quotas(), clock);
    private MetadataImage image = MetadataImage.EMPTY;

    private void set(QuotaEntity entity, double rate) {
        change(entity, Optional.of(rate));
    }

    private void change(QuotaEntity entity, Optional<Double> rate) {
        image =
                ImageTransition.applyStrictly(
                                image,
                                List.of(new QuotaChanged(entity, PRODUCER_BYTE_RATE.key(), rate)))
                        .after();
    }

    @Test
    void callsOfOnePayerShareAndOthersDoNotFeelIt() {
        set(ALICE, 1000);
        Spender first = quotas.spender(PRODUCER_BYTE_RATE, "alice", "a");
        Spender second = quotas.spender(PRODUCER_BYTE_RATE, "alice", "b");
        Spender bob = quotas.spender(PRODUCER_BYTE_RATE, "bob", "a");
        Spender reading = quotas.spender(CONSUMER_BYTE_RATE, "alice", "a");
        first.spend(3000);
        assertThat(first.waitNanos()).isEqualTo(Duration.ofSeconds(2).toNanos());
        assertThat(second.waitNanos()).as("whoever comes stands behind").isEqualTo(2_000_000_000L);
        bob.spend(1 << 30);
        reading.spend(1 << 30);
        assertThat(bob.waitNanos()).isZero();
        assertThat(reading.isBound()).isFalse();
        clock.advance(Duration.ofSeconds(2));
        assertThat(first.waitNanos()).isZero();
    }

    @Test
    void aChangeCountsForCallsThatAreUnderWay() {
        Spender call = quotas.spender(PRODUCER_BYTE_RATE, "alice", "a");
        call.spend(1 << 30);
        assertThat(call.waitNanos()).isZero();
        set(ALICE, 10);
        assertThat(call.waitNanos()).isZero();
        call.spend(1010);
        assertThat(call.waitNanos()).isEqualTo(Duration.ofSeconds(100).toNanos());
        set(ALICE, 1000);
        assertThat(call.waitNanos()).isEqualTo(Duration.ofSeconds(1).toNanos());
        change(ALICE, Optional.empty());
        assertThat(call.waitNanos()).isZero();
        assertThat(quotas.payerCount()).isLessThanOrEqualTo(1);
    }

    @Test
    void nobodyGetsRidOfADebtByCallingAnewAndNobodyIsRememberedWithoutOne() {
        set(EACH_CLIENT, 1000);
        for (int i = 0; i < 100; i++) {
            try (Spender call = quotas.spender(PRODUCER_BYTE_RATE, "u", "client-" + i)) {
                call.spend(2000);
            }
        }
        Spender again = quotas.spender(PRODUCER_BYTE_RATE, "u", "client-7");
        assertThat(again.waitNanos()).isEqualTo(Duration.ofSeconds(1).toNanos());
        again.close();
        again.close();
        assertThat(quotas.payerCount()).isEqualTo(100);
        clock.advance(Duration.ofSeconds(2));
        quotas.sweep();
        assertThat(quotas.payerCount()).isZero();
    }
}
