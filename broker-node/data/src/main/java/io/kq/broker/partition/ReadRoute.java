package io.kq.broker.partition;

/** Where a consumer's read goes: to a replica on this node, or to another node. */
public sealed interface ReadRoute permits ReadReplica, RemoteLeader {}
