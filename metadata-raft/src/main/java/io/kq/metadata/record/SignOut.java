package io.kq.metadata.record;

/**
 * Revokes an ID token and the user's older ones, which renewals leave behind.
 *
 * @param issuedAtMillis by the provider's clock, so that clock skew never revokes the next sign-in
 * @param expiresAtMillis when the token is rejected anyway
 */
public record SignOut(String user, long issuedAtMillis, long expiresAtMillis) {}
