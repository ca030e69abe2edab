package io.kq.broker.share;

import io.kq.broker.partition.Isolation;
import io.kq.broker.partition.core.share.Backoff;
import io.kq.broker.partition.core.share.ShareRules;
import java.util.function.Supplier;

/** The rules that follow from a share group's current configs. Any thread. */
public final class GroupRules {

    private final Supplier<ShareGroupConfig> current;

    public GroupRules(Supplier<ShareGroupConfig> current) {
        this.current = current;
    }

    public ShareGroupConfig config() {
        return current.get();
    }

    Isolation isolation() {
        return config().readCommitted() ? Isolation.READ_COMMITTED : Isolation.READ_UNCOMMITTED;
    }

    ShareRules rules() {
        ShareGroupConfig config = config();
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
