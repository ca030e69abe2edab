package io.kq.benchmark.scale.clients;

import java.util.concurrent.CompletableFuture;

/** A connection that writes to partition 0 of a topic with acks=all. One calling thread. */
interface Producer {

    /** Completes when the node has acknowledged the record. */
    CompletableFuture<Void> send(byte[] value);

    void close();
}
