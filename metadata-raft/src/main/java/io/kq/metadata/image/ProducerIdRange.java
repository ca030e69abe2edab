package io.kq.metadata.image;

import io.kq.metadata.image.MetadataImage.ClusterInfo;

/**
 * Where a cluster's producer ids lie. Pure.
 *
 * <p>A producer keeps its id when it arrives from another cluster, as by a DNS change, or outlives
 * a restore of the voters' volumes. If another producer had the same id, their equal batches would
 * be taken for retries. So each cluster starts at an id of its own, far above Kafka's, and its ids
 * advance with the clock.
 */
public final class ProducerIdRange {

    /** No cluster counts this far from 0. */
    private static final long FLOOR = 1L << 40;

    /**
     * Above the ids of mirroring clusters of earlier releases, and below those of restored ones.
     */
    private static final long START_MIN = 1L << 47;

    private static final long START_SPREAD = 1L << 46;

    /** More than a cluster uses on average, and less than {@link #RESTORED_START_PER_MILLI}. */
    private static final long IDS_PER_MILLI = 10;

    private static final long RESTORED_START_PER_MILLI = 1_000;

    /** A cluster that was bootstrapped with an unset clock could reach a lower one. */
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

    /** The lowest id that brokers may hand out. They drop a block that an earlier release gave. */
    public static long lowest(MetadataImage image) {
        return image.nextProducerId() < FLOOR ? 0 : FLOOR;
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
