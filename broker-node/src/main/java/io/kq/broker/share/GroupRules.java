package io.kq.broker.share;

import io.kq.broker.config.Settings;
import io.kq.broker.config.ShareGroupConfig;
import io.kq.broker.partition.Isolation;
import io.kq.broker.partition.core.share.Backoff;
import io.kq.broker.partition.core.share.ShareRules;
import io.kq.metadata.image.MetadataImage;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The configs of one share group, parsed again only after a change. Any thread. */
public final class GroupRules {

    private record Parsed(
            Map<String, String> configs,
            Settings settings,
            ShareGroupConfig config,
            ShareRules rules) {}

    private final String groupId;
    private final Supplier<MetadataImage> image;
    private final Supplier<Settings> settings;
    private volatile @Nullable Parsed parsed;

    public GroupRules(String groupId, Supplier<MetadataImage> image, Supplier<Settings> settings) {
        this.groupId = groupId;
        this.image = image;
        this.settings = settings;
    }

    public ShareGroupConfig config() {
        return current().config();
    }

    ShareRules rules() {
        return current().rules();
    }

    Isolation isolation() {
        return config().readCommitted() ? Isolation.READ_COMMITTED : Isolation.READ_UNCOMMITTED;
    }

    @SuppressWarnings("ReferenceEquality") // settings are replaced, never changed
    private Parsed current() {
        Map<String, String> configs = image.get().groupConfigs().of(groupId);
        Settings node = settings.get();
        Parsed known = parsed;
        if (known == null || known.settings() != node || !known.configs().equals(configs)) {
            ShareGroupConfig config = ShareGroupConfig.of(configs, node);
            known = new Parsed(configs, node, config, rules(config));
            parsed = known;
        }
        return known;
    }

    private static ShareRules rules(ShareGroupConfig config) {
        ShareGroupConfig.Backoff wait = config.backoff();
        Backoff backoff =
                switch (wait.mode()) {
                    case OFF -> Backoff.OFF;
                    case FIXED -> new Backoff(wait.initialMillis(), wait.maxMillis(), false);
                    case EXPONENTIAL -> new Backoff(wait.initialMillis(), wait.maxMillis(), true);
                };
        return new ShareRules(
                config.lockDurationMillis(),
                config.deliveryCountLimit(),
                config.recordLocksMax(),
                config.renewEnabled(),
                config.deadLetters().isPresent(),
                backoff);
    }
}
