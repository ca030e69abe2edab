package io.kq.broker.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kq.broker.config.Settings.Origin;
import io.kq.broker.config.Settings.Setting;
import io.kq.metadata.image.ImageRecords;
import io.kq.metadata.record.FeatureLevel;
import io.kq.metadata.record.MetadataRecord.FeatureLevelChanged;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class LiveSettingsTest {

    private static final String KEY = NodeKeys.LOG_RETENTION.name();

    private final LiveSettings live =
            new LiveSettings(
                    ConfigSources.ofNode()
                            .read(Optional.empty(), Map.of(), List.of("log.retention=5d")));

    private Duration retention() {
        return live.now().get(NodeKeys.LOG_RETENTION);
    }

    @Test
    void whatIsSetForTheNodeGoesBeforeWhatIsSetForAllAndBothBeforeTheFile() {
        live.set(Map.of(KEY, "3d"), Map.of());
        assertThat(retention()).isEqualTo(Duration.ofDays(3));
        live.set(Map.of(KEY, "3d"), Map.of(KEY, "1d"));
        assertThat(retention()).isEqualTo(Duration.ofDays(1));
        assertThat(live.whileRunning(NodeKeys.LOG_RETENTION))
                .containsExactly(
                        new Setting("1d", Origin.NODE), new Setting("3d", Origin.ALL_NODES));
        live.set(Map.of(), Map.of());
        assertThat(retention()).isEqualTo(Duration.ofDays(5));
    }

    @Test
    void followersAreToldAtOnceAndOfEachChangeOnce() {
        List<Duration> told = new ArrayList<>();
        live.follow(now -> told.add(now.get(NodeKeys.LOG_RETENTION)));
        live.set(Map.of(KEY, "3d"), Map.of());
        live.set(Map.of(KEY, "3d"), Map.of());
        assertThat(told).containsExactly(Duration.ofDays(5), Duration.ofDays(3));
    }

    @Test
    void whatThisVersionDoesNotTakeIsLeftOut() {
        live.set(Map.of(KEY, "soon", "listeners", "127.0.0.1:1", "new.in.two", "x"), Map.of());
        assertThat(live.now().all()).isEqualTo(live.started().all());
        assertThat(retention()).isEqualTo(Duration.ofDays(5));
    }

    @Test
    void onlyWhatMakesSenseWhileANodeRunsIsTaken() {
        LiveChange.check(KEY, Optional.of("3d"));
        LiveChange.check(KEY, Optional.empty());
        assertRefused("listeners", "127.0.0.1:1", ErrorCode.INVALID_CONFIG, "needs a restart");
        assertRefused(KEY, "soon", ErrorCode.INVALID_CONFIG, "is not a duration");
        assertRefused("flush", "never", ErrorCode.INVALID_CONFIG, "is not one of os, fsync");
        assertRefused("log.retentoin", "1", ErrorCode.UNKNOWN_CONFIG, "Unknown");
        assertThatThrownBy(() -> LiveChange.check("log.retention.hours", Optional.empty()))
                .isInstanceOfSatisfying(
                        RejectedException.class,
                        e -> assertThat(e.metadata()).containsEntry("suggestion", KEY));
    }

    @Test
    void oneBrokerCannotHaveItsOwnValueOfAClusterWideSetting() {
        String name = TopicKeys.UNCLEAN_LEADER_ELECTION.name();
        Map<String, Optional<String>> enable =
                Map.of(name, Optional.of("true"), KEY, Optional.of("3d"));
        assertThatThrownBy(() -> LiveChange.forOneBroker(enable, live.now()))
                .hasMessageContaining("'" + name + "' cannot be set for one broker");

        live.set(Map.of(name, "true"), Map.of());

        assertThat(LiveChange.forOneBroker(enable, live.now())).containsOnlyKeys(KEY);
    }

    private static void assertRefused(String name, String text, ErrorCode code, String why) {
        assertThatThrownBy(() -> LiveChange.check(name, Optional.of(text)))
                .isInstanceOfSatisfying(
                        RejectedException.class, e -> assertThat(e.code()).isEqualTo(code))
                .hasMessageContaining(why);
    }

    private static Map<ConfigKey<?>, String> defaultsOf(int createdAt) {
        return KeyCatalog.changedDefaultsOf(
                ImageRecords.restore(
                                List.of(new FeatureLevelChanged(FeatureLevel.DEFAULTS, createdAt)),
                                1,
                                1)
                        .cluster());
    }

    /** The released lists: a setting that joins one changes what `kq configs` shows. */
    @Test
    void eachReleaseAddsItsDefaultsToThoseOfEarlierOnes() {
        assertThat(defaultsOf(6)).isEmpty();
        assertThat(defaultsOf(7))
                .containsOnlyKeys(
                        BoundKeys.OFFSETS_EVICTION,
                        GroupKeys.CONSUMER_OFFSET_RESET,
                        BoundKeys.MAX_STORE_BYTES,
                        SchemaKeys.MAX_BYTES);
        assertThat(defaultsOf(8))
                .hasSize(6)
                .containsEntry(ShareGroupKeys.FAIR_DELIVERY, "true")
                .containsEntry(ShareGroupKeys.DEAD_LETTER_COPY, "true");
        assertThat(defaultsOf(9))
                .hasSize(8)
                .containsEntry(DiskKeys.STALL_FENCING, "true")
                .containsEntry(DiskKeys.SLOW_DEMOTION, "true");
    }

    @Test
    void onlyANewClustersRegistryIsLimitedByTheHeap() {
        assertThat(SchemaKeys.bytesMax(live.now())).isEqualTo(128L << 20);
        live.addDefaults(defaultsOf(FeatureLevel.METADATA_0_3));
        assertThat(SchemaKeys.bytesMax(live.now()))
                .isEqualTo(Runtime.getRuntime().maxMemory() / 16);
    }

    @Test
    void aNewClustersDefaultYieldsToAnyValueThatIsSet() {
        ConfigKey<Boolean> key = BoundKeys.OFFSETS_EVICTION;
        assertThat(live.now().find(key)).as("an upgraded cluster").isEmpty();

        live.addDefaults(defaultsOf(FeatureLevel.METADATA_0_3));
        assertThat(live.now().find(key)).hasValue(true);
        live.set(Map.of(key.name(), "false"), Map.of());
        live.addDefaults(defaultsOf(FeatureLevel.METADATA_0_3));
        assertThat(live.now().find(key)).hasValue(false);

        LiveSettings fromFile =
                new LiveSettings(
                        ConfigSources.ofNode()
                                .read(Optional.empty(), Map.of(), List.of(key.name() + "=false")));
        fromFile.addDefaults(defaultsOf(FeatureLevel.METADATA_0_3));
        assertThat(fromFile.now().find(key)).hasValue(false);
    }
}
