package io.kq.metadata.image;

import io.kq.metadata.record.MetadataRecord.BrokerConfigChanged;
import io.kq.protocol.config.MinIsr;
import io.kq.protocol.tier.TierMode;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.pcollections.PSortedMap;
import org.pcollections.TreePMap;

/**
 * The dynamic broker configs. The image itself interprets only {@code min.insync.replicas} and
 * {@code remote.backup.enable}. Immutable.
 *
 * @param byBroker each broker's values by name, never an empty map. The id {@link
 *     BrokerConfigChanged#ALL} holds the cluster-wide defaults
 */
public record BrokerConfigsImage(PSortedMap<Integer, PSortedMap<String, String>> byBroker) {

    public static final BrokerConfigsImage EMPTY = new BrokerConfigsImage(TreePMap.empty());

    /**
     * Returns this broker's own configs, or the cluster-wide defaults for {@link
     * BrokerConfigChanged#ALL}.
     */
    public Map<String, String> of(int brokerId) {
        return byBroker.getOrDefault(brokerId, TreePMap.empty());
    }

    /** The cluster's {@code min.insync.replicas}, or {@link MinIsr#NO_DEFAULT}. */
    public int defaultMinIsr() {
        String text =
                of(BrokerConfigChanged.ALL)
                        .getOrDefault(
                                MinIsr.KEY,
                                of(BrokerConfigChanged.CONTROLLER_STATIC).get(MinIsr.KEY));
        try {
            return text == null ? MinIsr.NO_DEFAULT : Math.max(1, Integer.parseInt(text));
        } catch (NumberFormatException editedBackup) {
            return MinIsr.NO_DEFAULT;
        }
    }

    /** Whether every topic is copied to the object store. */
    public boolean backsUp() {
        return Boolean.parseBoolean(of(BrokerConfigChanged.ALL).get(TierMode.BACKUP_SETTING));
    }

    /** Whether the cluster backup has been explicitly turned on or off. */
    public boolean hasBackupSetting() {
        return of(BrokerConfigChanged.ALL).containsKey(TierMode.BACKUP_SETTING);
    }

    /** Applies the record. Returns this instance if it changes nothing. */
    BrokerConfigsImage with(BrokerConfigChanged record) {
        PSortedMap<String, String> old = byBroker.getOrDefault(record.brokerId(), TreePMap.empty());
        PSortedMap<String, String> changed =
                record.value()
                        .map(value -> old.plus(record.key(), value))
                        .orElseGet(() -> old.minus(record.key()));
        if (changed.equals(old)) {
            return this;
        }
        return changed.isEmpty()
                ? without(record.brokerId())
                : new BrokerConfigsImage(byBroker.plus(record.brokerId(), changed));
    }

    BrokerConfigsImage without(int brokerId) {
        return byBroker.containsKey(brokerId)
                ? new BrokerConfigsImage(byBroker.minus(brokerId))
                : this;
    }

    /** Returns the snapshot records for these configs. */
    Stream<BrokerConfigChanged> toRecords() {
        return byBroker.entrySet().stream()
                .flatMap(broker ->
                        broker.getValue().entrySet().stream()
                                .map(config ->
                                        new BrokerConfigChanged(
                                                broker.getKey(),
                                                config.getKey(),
                                                Optional.of(config.getValue()))));
    }
}
