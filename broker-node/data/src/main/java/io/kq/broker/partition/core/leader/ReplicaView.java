package io.kq.broker.partition.core.leader;

/**
 * A replica's broker as the metadata image shows it.
 *
 * @param brokerEpoch the registered broker epoch, or -1 if the broker is not registered. Messages
 *     with any other are ignored
 * @param mayJoin whether a proposal may name it: it is neither fenced nor shutting down, and if it
 *     is demoted, it is in the ISR already or the partition needs it
 */
public record ReplicaView(int replica, long brokerEpoch, boolean mayJoin) {}
