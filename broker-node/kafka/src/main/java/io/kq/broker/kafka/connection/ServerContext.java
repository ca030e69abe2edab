package io.kq.broker.kafka.connection;

import io.kq.broker.health.OutdatedClients;
import io.kq.broker.kafka.Authenticator;
import io.kq.broker.net.KafkaTraffic;
import io.kq.runtime.Clock;
import io.kq.runtime.work.PendingRequests;

/** What all Kafka connections of a node share. */
record ServerContext(
        ConnectionLimits limits,
        Authenticator authenticator,
        RequestMemory memory,
        KafkaTraffic traffic,
        CloseLog closeLog,
        OutdatedClients outdatedClients,
        TimeoutChecks timeoutChecks,
        PendingRequests pending,
        Clock clock) {}
