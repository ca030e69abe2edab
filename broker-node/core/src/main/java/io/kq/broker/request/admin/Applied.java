package io.kq.broker.request.admin;

/**
 * The controller's reply to a metadata change.
 *
 * @param version the first metadata version that includes the change
 */
public record Applied<R>(R reply, long version) {}
