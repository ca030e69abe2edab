package io.kq.metadata.controller;

import java.time.Duration;

/**
 * The previous leader of the metadata quorum, as the new leader knows it.
 *
 * @param nodeId the last leader that this node knew of, or -1 if none
 * @param silence how long it must have been silent for this node's election to start. It can have
 *     been less if it resigned or refused connections.
 */
public record FormerLeader(int nodeId, Duration silence) {

    /** No previous leader is known. */
    public static final FormerLeader NONE = new FormerLeader(-1, Duration.ZERO);
}
