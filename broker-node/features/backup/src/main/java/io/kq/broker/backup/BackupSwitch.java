package io.kq.broker.backup;

import io.kq.broker.config.Settings;
import io.kq.broker.config.TieringKeys;
import io.kq.broker.request.RequestContext;
import io.kq.broker.request.admin.ConfigAdmin;
import io.kq.broker.request.admin.ConfigEdit;
import io.kq.broker.request.admin.ConfigResource;
import io.kq.metadata.image.BackupSettings;
import io.kq.metadata.image.MetadataImage;
import io.kq.metadata.record.Capability;
import io.kq.metadata.record.MetadataRecord.BrokerConfigChanged;
import io.kq.protocol.RejectedException;
import io.kq.protocol.config.Quantity;
import io.kq.protocol.tier.TierMode;
import io.kq.runtime.Clock;
import io.kq.runtime.RandomSource;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Stores a node's static settings of the cluster backup for all brokers, unless they have a value.
 * It never turns the backup off: a node whose file lacks the line must not delete it. One thread;
 * blocking.
 */
public final class BackupSwitch {

    private static final Logger LOG = LoggerFactory.getLogger(BackupSwitch.class);

    private static final Duration RETRY = Duration.ofSeconds(2);

    private final Supplier<MetadataImage> image;
    private final ConfigAdmin configs;
    private final Clock clock;
    private final RandomSource random;

    /** The switch is first, because the others need a later {@code metadata.version}. */
    private final Map<String, String> wanted = new LinkedHashMap<>();

    private long dueNanos;
    private boolean warned;

    public BackupSwitch(
            Settings settings,
            Supplier<MetadataImage> image,
            ConfigAdmin configs,
            Clock clock,
            RandomSource random) {
        if (settings.get(TieringKeys.BACKUP_ENABLE)) {
            wanted.put(TierMode.BACKUP_SETTING, "true");
        }
        settings.find(TieringKeys.BACKUP_KEEP_DELETED)
                .ifPresent(keep -> wanted.put(BackupSettings.KEEP_DELETED, keep.toString()));
        long waitMillis = settings.get(TieringKeys.BACKUP_COMPACTION_WAIT).toMillis();
        if (waitMillis != Quantity.millis(BackupSettings.COMPACTION_WAIT_DEFAULT)) {
            wanted.put(BackupSettings.COMPACTION_WAIT, waitMillis + "ms");
        }
        this.image = image;
        this.configs = configs;
        this.clock = clock;
        this.random = random;
        this.dueNanos = clock.nanoTime();
    }

    /** Only on the active controller, whose image has every value that an operator has set. */
    public void step() throws InterruptedException {
        MetadataImage now = image.get();
        Map<String, String> stored = now.brokerConfigs().of(BrokerConfigChanged.ALL);
        Optional<Map.Entry<String, String>> next =
                wanted.entrySet().stream()
                        .filter(one -> !stored.containsKey(one.getKey()))
                        .findFirst();
        if (next.isEmpty() || clock.nanoTime() - dueNanos < 0) {
            return;
        }
        dueNanos = clock.nanoTime() + RETRY.toNanos();
        String name = next.get().getKey();
        try {
            Capability needed =
                    name.equals(TierMode.BACKUP_SETTING)
                            ? Capability.CONTINUOUS_BACKUP
                            : Capability.BACKUP_SETTINGS;
            needed.require(now.cluster().metadataVersion(), name);
            ClusterExport.await(
                    configs.alter(
                            RequestContext.internal("backup", clock),
                            random.nextUuid(),
                            new ConfigResource(ConfigResource.Type.BROKER, ""),
                            List.of(ConfigEdit.set(name, next.get().getValue())),
                            /* validateOnly= */ false));
        } catch (RejectedException e) {
            if (!warned) {
                LOG.warn(
                        "Failed to store a backup setting, retrying name={} reason={}",
                        name,
                        e.getMessage());
            }
            warned = true;
        }
    }
}
