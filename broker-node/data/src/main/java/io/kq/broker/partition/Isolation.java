package io.kq.broker.partition;

/** Which records a consumer sees. */
public enum Isolation {
    /** All below the high watermark, including those of open and aborted transactions. */
    READ_UNCOMMITTED,
    /** Those below the last stable offset that are not aborted. */
    READ_COMMITTED
}
