package io.kq.mirror.control;

import static org.assertj.core.api.Assertions.assertThat;

import io.kq.metadata.decision.MetadataOperation.AlterQuotas;
import io.kq.protocol.mirror.MirrorCommand;
import io.kq.protocol.mirror.MirrorSelection;
import io.kq.protocol.mirror.MirrorTask;
import io.kq.protocol.quota.Quota;
import io.kq.protocol.quota.QuotaEntity;
import io.kq.runtime.ManualClock;
import io.kq.runtime.RandomSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class MirrorQuotasTest {
    private final ManualClock clock = new ManualClock();
    private final SimulatedCluster east =
            new SimulatedCluster("east", clock, RandomSource.seeded(1));
    private final SimulatedCluster west =
            new SimulatedCluster("west", clock, RandomSource.seeded(2));
    private final SimulatedMirror mirror = new SimulatedMirror(east, west);

    @Test
    void quotasOfIpAddressesWaitForTheUpgrade() {
        QuotaEntity ip =
                new QuotaEntity(Optional.empty(), Optional.empty(), Optional.of("10.0.0.1"));
        east.upgrade();
        east.createTopic("orders", Map.of());
        east.submit(
                new AlterQuotas(ip, Map.of("connection_creation_rate", Optional.of(5.0)), false));

        MirrorTask created =
                mirror.run(
                        new MirrorCommand.Create(
                                MirrorSelection.ALL, false, true, false, List.of()));
        syncFully();

        assertThat(created.warnings()).anyMatch(line -> line.contains("Quotas of IP addresses"));
        assertThat(mirror.status().findings()).isEmpty();
        assertThat(west.image().quotas().quotas()).isEmpty();

        west.upgrade();
        syncFully();

        assertThat(west.image().quotas().quotas())
                .containsExactly(new Quota(ip, "connection_creation_rate", 5.0));
    }

    private void syncFully() {
        for (int i = 0; i < 6; i++) {
            mirror.sync();
        }
    }
}
