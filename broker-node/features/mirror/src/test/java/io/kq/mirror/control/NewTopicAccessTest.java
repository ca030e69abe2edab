package io.kq.mirror.control;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kq.metadata.decision.MetadataOperation;
import io.kq.mirror.source.SourceException;
import io.kq.protocol.RejectedException;
import io.kq.protocol.mirror.MirrorCommand;
import io.kq.protocol.mirror.MirrorSelection;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A topic that the source creates later gets no copy with wider access. */
class NewTopicAccessTest extends AccessFixture {

    @ParameterizedTest
    @CsvSource({"revoked", "accepted"})
    void aNewTopicWaitsWhileItWouldHaveWiderAccess(String remedy) {
        String grant = "acl ALLOW User:former READ pay*";
        add(local, grant);
        create(MirrorSelection.ALL);

        east.createTopic("payroll", Map.of());
        syncFully();

        assertThat(west.image().topic("payroll")).isEmpty();
        assertThat(mirror.status().findings())
                .anyMatch(one -> one.kind().name().equals("MIRROR_FAILING"));
        assertThat(mirror.verify().differences())
                .anyMatch(line -> line.contains("New topics wait"))
                .anyMatch(line -> line.contains("--accept access:User:former"));
        assertThatThrownBy(() -> mirror.promote(false)).isInstanceOf(RejectedException.class);
        assertThat(west.image().topic("payroll")).isEmpty();

        if (remedy.equals("revoked")) {
            remove(local, grant);
        } else {
            create(MirrorSelection.ALL, "access:User:former");
            mirror.changeController();
        }
        east.createTopic("payments", Map.of());
        assertThat(health()).isEmpty();
        assertThat(west.image().topic("payroll")).isPresent();
        assertThat(west.image().topic("payments")).isPresent();
    }

    @Test
    void aNewTopicWaitsForALoginThatOnlyThisClusterHas() {
        east.asSource.exports = false;
        add(source, "password alice");
        add(local, "password former");
        create(MirrorSelection.ALL);

        add(source, "acl ALLOW User:former READ payroll");
        east.createTopic("payroll", Map.of());
        syncFully();

        assertThat(west.image().topic("payroll")).isEmpty();
    }

    @Test
    void aFailureThatMayPassLetsNeitherANewTopicNorAPromotionThrough() {
        east.asSource.exports = false;
        add(source, "password alice");
        add(local, "password former");
        create(MirrorSelection.ALL);
        east.asSource.listsUsers = false;

        add(source, "acl ALLOW User:former READ payroll");
        east.createTopic("payroll", Map.of());
        syncFully();

        assertThat(west.image().topic("payroll")).isEmpty();
        assertThat(mirror.verify().differences())
                .anyMatch(line -> line.startsWith("Logins cannot be compared"));
    }

    @Test
    void aNewTopicWaitsWhileTheSourcesSettingsTimeOut() {
        add(source, AUDIT);
        create(MirrorSelection.ALL);
        east.asSource.shownSettings =
                _ -> {
                    throw new SourceException("REQUEST_TIMED_OUT");
                };
        east.createTopic("payroll", Map.of());
        syncFully();
        assertThat(west.image().topic("payroll")).isEmpty();

        east.asSource.shownSettings =
                _ -> {
                    throw SourceException.lasting("CLUSTER_AUTHORIZATION_FAILED");
                };
        syncFully();
        assertThat(west.image().topic("payroll")).isPresent();
    }

    @Test
    void aResyncRefusesARecreatedTopicThatWouldHaveWiderAccess() {
        create(ORDERS);
        add(local, "acl ALLOW User:former READ orders");
        UUID copy = west.image().topic("orders").orElseThrow().id();
        east.submit(new MetadataOperation.DeleteTopic("orders", false));
        east.createTopic("orders", Map.of());
        MirrorCommand resync = new MirrorCommand.Resync(List.of("orders"));

        assertThatThrownBy(() -> mirror.run(resync))
                .hasMessageContaining("--accept access:User:former");
        assertThat(west.image().topic("orders").orElseThrow().id()).isEqualTo(copy);

        create(ORDERS, "access:User:former");
        mirror.run(resync);
        assertThat(west.image().topic("orders").orElseThrow().id()).isNotEqualTo(copy);
    }

    @Test
    void aReplacementNamesWhatItNoLongerAccepts() {
        create(ORDERS, "access:User:monitor");

        assertThat(create(ORDERS).warnings())
                .anyMatch(line -> line.contains("no longer accepts access:User:monitor"));
    }

    @Test
    void theOtherTopicsFollowTheSourceWhileANewOneWaits() {
        add(local, "acl ALLOW User:former READ pay*");
        add(source, "acl ALLOW User:shop READ orders");
        create(MirrorSelection.ALL);
        east.createTopic("payroll", Map.of());

        east.createTopic("returns", Map.of());
        remove(source, "acl ALLOW User:shop READ orders");
        east.submit(new MetadataOperation.AddPartitions("orders", 3, List.of(), false));
        syncFully();

        assertThat(west.image().topic("payroll")).isEmpty();
        assertThat(west.image().topic("returns")).isPresent();
        assertThat(allows("shop", "orders")).isFalse();
        assertThat(west.image().topic("orders").orElseThrow().partitions()).hasSize(3);
        assertThat(mirror.failOver().warnings()).anyMatch(line -> line.contains("payroll"));
    }
}
