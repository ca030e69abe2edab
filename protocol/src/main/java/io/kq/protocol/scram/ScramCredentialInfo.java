package io.kq.protocol.scram;

/** The parts of a user's credential that are not secret. */
public record ScramCredentialInfo(String user, ScramMechanism mechanism, int iterations) {}
