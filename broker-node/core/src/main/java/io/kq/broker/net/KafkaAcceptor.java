package io.kq.broker.net;

import io.netty.channel.Channel;

/** Serves the connections that were detected as Kafka's. */
public interface KafkaAcceptor {

    /** Adds its handler to the channel's pipeline. Called on the channel's event loop. */
    void accept(Channel channel, String listenerName);
}
