package io.kq.metadata.image;

import io.kq.metadata.record.ChangedDefault;
import io.kq.metadata.record.MetadataRecord.BrokerConfigChanged;

/** Reads the setting of the holds on scheduled jobs on which all nodes must agree. Pure. */
public final class JobHoldSettings {
    public static final String STRICT = "group.share.retention.strict.enable";

    private JobHoldSettings() {}

    /** Whether a job stays beyond its hold and the size limit, unless it is a dead letter. */
    public static boolean isStrict(MetadataImage image) {
        String value = image.brokerConfigs().of(BrokerConfigChanged.ALL).get(STRICT);
        return value == null ? isStrictByDefault(image) : Boolean.parseBoolean(value);
    }

    /** Such a cluster has searched its batches for jobs from the start. */
    public static boolean isStrictByDefault(MetadataImage image) {
        return image.cluster().hasDefault(ChangedDefault.STRICT_JOB_HOLDS);
    }
}
