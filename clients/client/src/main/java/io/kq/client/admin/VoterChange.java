package io.kq.client.admin;

/**
 * The result of a change to the metadata quorum's voters.
 *
 * @param changed false if the quorum was already in the requested state
 * @param found one sentence, without a full stop, that says what the node found or did
 * @param quorum the quorum as its leader sees it now
 */
public record VoterChange(boolean changed, String found, ClusterDescription.Quorum quorum) {}
