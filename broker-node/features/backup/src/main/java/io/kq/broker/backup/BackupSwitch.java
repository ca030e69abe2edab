package io.kq.broker.backup;

import io.kq.broker.request.RequestContext;
import io.kq.broker.request.admin.ConfigAdmin;
import io.kq.broker.request.admin.ConfigEdit;
import io.kq.broker.request.admin.ConfigResource;
import io.kq.metadata.image.MetadataImage;
import io.kq.metadata.record.FeatureLevel;
import io.kq.protocol.RejectedException;
import io.kq.protocol.tier.TierMode;
import io.kq.runtime.Clock;
import io.kq.runtime.RandomSource;
import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Turns the cluster backup on for a node's static setting, unless the cluster has a value. It never
 * turns it off: a node whose file lacks the line must not delete the backup. One thread; blocking.
 */
public final class BackupSwitch {

    private static final Logger LOG = LoggerFactory.getLogger(BackupSwitch.class);

    private static final Duration RETRY = Duration.ofSeconds(2);

    private final Supplier<MetadataImage> image;
    private final ConfigAdmin configs;
    private final Clock clock;
    private final RandomSource random;
    private long dueNanos;
    private boolean warned;

    public BackupSwitch(
            Supplier<MetadataImage> image, ConfigAdmin configs, Clock clock, RandomSource random) {
        this.image = image;
        this.configs = configs;
        this.clock = clock;
        this.random = random;
        this.dueNanos = clock.nanoTime();
    }

    /** Only on the active controller, whose image has every value that an operator has set. */
    public void step() throws InterruptedException {
        MetadataImage now = image.get();
        if (now.brokerConfigs().hasBackupSetting() || clock.nanoTime() - dueNanos < 0) {
            return;
        }
        dueNanos = clock.nanoTime() + RETRY.toNanos();
        try {
            FeatureLevel.require(
                    FeatureLevel.METADATA_0_4,
                    now.cluster().metadataVersion(),
                    TierMode.BACKUP_SETTING);
            ClusterExport.await(
                    configs.alter(
                            RequestContext.internal("backup", clock),
                            random.nextUuid(),
                            new ConfigResource(ConfigResource.Type.BROKER, ""),
                            List.of(ConfigEdit.set(TierMode.BACKUP_SETTING, "true")),
                            /* validateOnly= */ false));
        } catch (RejectedException e) {
            if (!warned) {
                LOG.warn(
                        "Failed to turn the continuous backup on, retrying reason={}",
                        e.getMessage());
            }
            warned = true;
        }
    }
}
