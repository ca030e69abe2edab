package io.kq.broker.disk;

import java.time.Duration;

/** The current values of the settings in {@code DiskKeys}. */
public record DiskRules(boolean fencesStalled, Duration stallTimeout, boolean demotesSlow) {}
