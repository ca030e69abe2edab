package io.kq.broker.health;

import static org.assertj.core.api.Assertions.assertThat;

import io.kq.metadata.image.BrokerImage;
import io.kq.metadata.image.ImageRecords;
import io.kq.metadata.record.MetadataRecord;
import io.kq.metadata.record.MetadataRecord.BrokerRegistered;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class ZoneFindingsTest {
    private static final String POD = "kq-0.kq-headless.shop.svc.cluster.local";

    private static Optional<String> problem(String host, String... racks) {
        List<MetadataRecord> records = new ArrayList<>();
        for (int id = 0; id < racks.length; id++) {
            BrokerImage.Endpoint endpoint =
                    new BrokerImage.Endpoint(BrokerImage.CLIENT_LISTENER, host, 9092, "");
            records.add(
                    new BrokerRegistered(
                            id,
                            new UUID(1, id),
                            1,
                            List.of(endpoint.toRecord()),
                            racks[id],
                            List.of(),
                            true,
                            "0.4.0",
                            0,
                            false));
        }
        return ZoneFindings.of(ImageRecords.restore(records, 1, 1).replicaHosts())
                .map(Finding::problem);
    }

    @Test
    void onlyPodsWithoutAZoneAmongSeveralBrokersAreNoted() {
        assertThat(problem(POD, "", "a", ""))
                .contains("2 brokers run on Kubernetes without a zone.");
        assertThat(problem(POD, "a", "b")).isEmpty();
        assertThat(problem(POD, "")).isEmpty();
        assertThat(problem("kq-0.example.org", "", "")).isEmpty();
    }
}
