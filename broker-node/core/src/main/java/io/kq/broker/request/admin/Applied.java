package io.kq.broker.request.admin;

/**
 * The controller's reply to a metadata change.
 *
 * @param version the index of a metadata image that includes the change. It is not the feature
 *     level {@code metadata.version}.
 */
public record Applied<R>(R reply, long version) {}
