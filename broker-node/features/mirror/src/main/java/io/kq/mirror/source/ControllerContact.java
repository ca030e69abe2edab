package io.kq.mirror.source;

/**
 * Whether a broker of the source reaches its controller. One that does not keeps serving its last
 * metadata and logs without an error, even after another has replaced it as the leader.
 */
public enum ControllerContact {
    CONFIRMED,
    CUT_OFF,
    /** It does not support the check, or denies it to the mirror's principal. */
    UNKNOWN,
    /** The broker itself does not respond. */
    UNREACHABLE
}
