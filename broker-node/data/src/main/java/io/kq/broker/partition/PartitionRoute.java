package io.kq.broker.partition;

/** A partition's leader, which is either on this node or on another. */
public sealed interface PartitionRoute permits PartitionLeader, RemoteLeader {}
