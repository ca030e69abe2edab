package io.kq.client.properties;

/** The kind of client that reads the properties. One file may have settings for all of them. */
public enum ClientRole {
    ADMIN,
    PRODUCER,
    CONSUMER,
    SHARE_CONSUMER
}
