package io.kq.broker.partition.simulation;

import java.util.Arrays;
import java.util.EnumSet;
import java.util.Set;

/** What can befall a cluster. */
enum Fault {
    KILL,
    POWER_CUT,
    POWER_CUT_OF_ALL,
    LOST_DISK,
    /** The volume loses what was not synced while the machine keeps running. */
    LOST_PAGES,
    /** The volume is replaced by a copy that was taken earlier, of a running or stopped node. */
    RESTORED_VOLUME,
    PAUSE,
    CUT_ONE_WAY,
    CUT_BOTH_WAYS,
    ISOLATE,
    CUT_TO_CONTROLLER,
    CUT_FROM_CONTROLLER,
    BROKEN_CONNECTION,
    SLOW_NETWORK,
    DAMAGED_BYTES,
    SLOW_DISK,
    FULL_DISK,
    LATE_IMAGES,
    CONTROLLER_CHANGE,
    LOST_ANSWER,
    SLOW_QUORUM,
    SLOW_CALLS,
    MIN_ISR,
    REASSIGNMENT,
    CANCELLED_REASSIGNMENT,
    SHUTDOWN,
    DRAIN,
    UNCLEAN_ELECTION,
    PREFERRED_ELECTION,
    TRIM,
    /** The topic has {@code unclean.leader.election.enable}, which is switched off and on. */
    AUTOMATIC_UNCLEAN_ELECTION,
    /** A stopped node loses its log checkpoint, and perhaps its oldest segments. */
    LOST_LOG_START,
    /** The topic is tiered: leaders upload, and delete only what is uploaded. */
    TIER;

    /** Names with commas between them; possibly none. */
    static Set<Fault> parse(String names) {
        Set<Fault> faults = EnumSet.noneOf(Fault.class);
        Arrays.stream(names.split(",", -1))
                .filter(name -> !name.isEmpty())
                .forEach(name -> faults.add(valueOf(name)));
        return faults;
    }

    /** Whether only schedules that ask for it have it: the data loss it allows hides other bugs. */
    boolean isOptIn() {
        return this == AUTOMATIC_UNCLEAN_ELECTION || this == LOST_LOG_START || this == TIER;
    }

    /** Whether it hides more than it shows if it happens in every other schedule. */
    boolean isRare() {
        return this == UNCLEAN_ELECTION || this == POWER_CUT_OF_ALL || this == LOST_DISK;
    }
}
