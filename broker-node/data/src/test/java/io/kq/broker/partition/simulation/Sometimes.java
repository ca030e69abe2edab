package io.kq.broker.partition.simulation;

import java.util.EnumSet;

/** What must have happened over many seeds, or the simulation has lost its teeth. */
enum Sometimes {
    LED_BY_AN_ELIGIBLE_REPLICA,
    LED_BY_THE_LARGEST_LOG,
    LED_BY_AN_OPERATORS_WORD,
    LED_BY_AN_AUTOMATIC_UNCLEAN_ELECTION,
    LED_WITHOUT_A_MARK,
    LATE_COMMIT_ANNOUNCED,
    LOG_START_ADOPTED,
    LEFT_TO_THE_OPERATOR,
    CUT,
    BEGUN_ANEW,
    WATERMARK_HELD_BY_EPOCH_START,
    WATERMARK_HELD_BY_MINIMUM,
    READ_FROM_A_FOLLOWER,
    READ_WITHOUT_A_LEADER,
    JOINED,
    LEFT,
    PROPOSAL_REFUSED,
    PROPOSAL_UNKNOWN,
    PROPOSAL_TAKEN_UNKNOWN,
    SUBSCRIPTION_REFUSED,
    OLD_WORDS_DROPPED,
    DUPLICATE_ANSWERED,
    PRODUCER_ABANDONED,
    RESTARTED_UNCLEANLY,
    VOLUME_RESTORED,
    KEPT_RECORDS_THAT_THE_LEADER_LOST,
    LED_WITHOUT_AN_OUTDATED_REPLICA,
    LOST_RECORDS_AS_ALLOWED,
    CONTROLLER_LOST_BY_LEADER,
    ZOMBIE_WROTE,
    REASSIGNED,
    DRAINED,
    TRIMMED,
    RESTARTED_AT_THE_TIERS_END,
    LEADER_WITH_FULL_DISK_LEFT,
    BATCH_IGNORED,
    DAMAGE_REFUSED;

    /** Too rare for a thousand schedules without a focus. {@link FreshSeeds} requires them too. */
    static EnumSet<Sometimes> needingAFocus() {
        return EnumSet.of(
                LED_BY_AN_AUTOMATIC_UNCLEAN_ELECTION,
                LED_WITHOUT_A_MARK,
                RESTARTED_AT_THE_TIERS_END,
                LOG_START_ADOPTED,
                LEFT_TO_THE_OPERATOR,
                KEPT_RECORDS_THAT_THE_LEADER_LOST);
    }
}
