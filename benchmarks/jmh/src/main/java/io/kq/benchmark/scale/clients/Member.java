package io.kq.benchmark.scale.clients;

import java.util.concurrent.CompletableFuture;

/** The only member of a group, which owns partition 0 of the topic. One calling thread. */
interface Member {

    /** Completes when the coordinator has acknowledged the commit. */
    CompletableFuture<Void> commit(long offset);

    /** Fails if the coordinator rejects it, on protocols that respond to each heartbeat. */
    CompletableFuture<Void> heartbeat();
}
