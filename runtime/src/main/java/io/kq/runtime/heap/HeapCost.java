package io.kq.runtime.heap;

/** The estimated bytes of heap for one entry of each store that counts entries. */
public final class HeapCost {

    /** An idle one takes 3.6 KB. */
    public static final int REPLICA = 4096;

    /** Its metadata takes about 250 bytes, and it has a share in its topic's. */
    public static final int PARTITION = 512;

    /** An ACL, a user, a quota entity or the configs of a group, with names of usual length. */
    public static final int RULE = 1024;

    /** One config of a topic, without the characters of its value. */
    public static final int TOPIC_CONFIG = 160;

    /** An idle one takes 8.2 KiB. */
    public static final int CONNECTION = 9 << 10;

    public static final int PRODUCER = 400;

    /** With the name of its topic. */
    public static final int FETCH_SESSION_PARTITION = 512;

    /** Without its partitions. */
    public static final int SHARE_SESSION = 1024;

    /** An unfinished record of a share group whose neighbours are in another state. */
    public static final int SHARE_RECORD = 64;

    private HeapCost() {}
}
