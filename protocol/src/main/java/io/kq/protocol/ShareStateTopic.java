package io.kq.protocol;

/** The internal topic that stores which records each share group has finished. */
public final class ShareStateTopic {

    /** Kafka's name for it. The records have kq's own format. */
    public static final String NAME = "__share_group_state";

    private ShareStateTopic() {}
}
