package io.kq.metadata.image;

import io.kq.metadata.record.ChangedDefault;
import io.kq.metadata.record.MetadataRecord.BrokerConfigChanged;

/**
 * Reads the cluster-wide setting for strict retention of jobs. A job is a record that is scheduled
 * for delivery to a share group. A hold keeps retention from deleting it for a limited time. Pure.
 */
public final class JobHoldSettings {
    public static final String STRICT = "group.share.retention.strict.enable";

    private JobHoldSettings() {}

    /**
     * Whether an unfinished job is kept even after its hold has expired or its partition has
     * reached its size limit, unless it can be copied to a dead-letter topic.
     */
    public static boolean isStrict(MetadataImage image) {
        String value = image.brokerConfigs().of(BrokerConfigChanged.ALL).get(STRICT);
        return value == null ? isStrictByDefault(image) : Boolean.parseBoolean(value);
    }

    /**
     * Whether strict retention is the default. If so, the cluster has checked every produced batch
     * for jobs since it was created.
     */
    public static boolean isStrictByDefault(MetadataImage image) {
        return image.cluster().hasDefault(ChangedDefault.STRICT_JOB_HOLDS);
    }
}
