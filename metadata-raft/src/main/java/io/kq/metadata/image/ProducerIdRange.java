package io.kq.metadata.image;

import io.kq.metadata.image.MetadataImage.ClusterInfo;
import io.kq.metadata.record.Capability;
import io.kq.metadata.record.ChangedDefault;
import io.kq.metadata.record.MetadataRecord.BrokerConfigChanged;

/**
 * Chooses the range from which a cluster allocates producer ids. Pure.
 *
 * <p>A producer keeps its id when it switches over from another cluster, for example after a DNS
 * change, or when the voters' volumes are restored from an older copy. If another producer had the
 * same id, batches with equal sequences would be mistaken for retries and dropped. Each cluster
 * therefore starts at an id of its own, far above Kafka's, and its ids advance with the clock.
 */
public final class ProducerIdRange {

    /** The cluster-wide setting that makes all low ids {@linkplain #isForeign foreign}. */
    public static final String STRICT = "producer.retry.strict.enable";

    /** An id that no cluster which counts from 0, as Kafka and earlier releases do, will reach. */
    private static final long FLOOR = 1L << 40;

    /**
     * The lowest random start. It is above the ids of mirroring clusters of earlier releases, and
     * below those of restored clusters.
     */
    private static final long START_MIN = 1L << 47;

    private static final long START_SPREAD = 1L << 46;

    /**
     * How fast the ids advance with the clock. That is more than a cluster uses on average, and
     * less than {@link #RESTORED_START_PER_MILLI}.
     */
    private static final long IDS_PER_MILLI = 10;

    private static final long RESTORED_START_PER_MILLI = 1_000;

    /**
     * The lowest start that identifies a restored cluster. An ordinary cluster that was
     * bootstrapped with an unset clock could reach a lower one.
     */
    private static final long RESTORED_START_MIN = 1L << 48;

    /** 2^64 divided by the golden ratio, the usual factor of a multiplicative hash. */
    private static final long GOLDEN_RATIO = 0x9e3779b97f4a7c15L;

    private ProducerIdRange() {}

    /** The first id of the next block. */
    public static long next(MetadataImage image, long nowMillis) {
        ClusterInfo cluster = image.cluster();
        long restored = restoredStart(image);
        long start = restored > 0 ? restored : randomStart(cluster);
        long ageMillis = Math.max(0, nowMillis - cluster.createdAtMillis());
        return Math.max(image.nextProducerId(), start + ageMillis * IDS_PER_MILLI);
    }

    private static long randomStart(ClusterInfo cluster) {
        long hash = cluster.createdAtMillis();
        for (int i = 0; i < cluster.id().length(); i++) {
            hash = (hash ^ cluster.id().charAt(i)) * GOLDEN_RATIO;
            hash ^= hash >>> Integer.SIZE;
        }
        return START_MIN + Math.floorMod(hash, START_SPREAD);
    }

    /**
     * Whether another cluster may have issued the id. An upgraded cluster has issued low ids
     * itself, perhaps to clients that restamp their retries, so those count only with {@link
     * #STRICT}. An image that lags can be wrong about the newest block.
     */
    public static boolean isForeign(long producerId, MetadataImage image) {
        if (producerId >= image.nextProducerId()) {
            return true;
        }
        long restored = restoredStart(image);
        if (restored > 0) {
            return producerId < restored;
        }
        return producerId < START_MIN ? isStrict(image) : producerId < randomStart(image.cluster());
    }

    private static boolean isStrict(MetadataImage image) {
        String value = image.brokerConfigs().of(BrokerConfigChanged.ALL).get(STRICT);
        return value == null
                ? image.cluster().hasDefault(ChangedDefault.STRICT_RETRIES)
                : Boolean.parseBoolean(value);
    }

    /**
     * Returns the lowest id that brokers may hand out. A broker discards a block below it, which an
     * earlier release allocated.
     */
    public static long lowest(MetadataImage image) {
        if (image.cluster().supports(Capability.OWN_PRODUCER_IDS)) {
            return START_MIN;
        }
        return countsFromZero(image) ? 0 : FLOOR;
    }

    /** Whether the cluster has yet to allocate a block from its own range. */
    public static boolean countsFromZero(MetadataImage image) {
        return image.nextProducerId() < FLOOR;
    }

    /** The first id of a cluster that is restored now. It is above all ids of the lost cluster. */
    public static long startOfRestore(long nowMillis) {
        return nowMillis * RESTORED_START_PER_MILLI;
    }

    /** The first id of a cluster that was restored from a backup; 0 for any other. */
    public static long restoredStart(MetadataImage image) {
        long first = startOfRestore(image.cluster().createdAtMillis());
        return first >= RESTORED_START_MIN && image.nextProducerId() >= first ? first : 0;
    }
}
