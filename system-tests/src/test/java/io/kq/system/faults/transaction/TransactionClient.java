package io.kq.system.faults.transaction;

import io.kq.system.driver.ClientProfile;
import io.kq.system.driver.transaction.GrpcTransactionalClients;
import io.kq.system.driver.transaction.TransactionalClients;
import java.util.Locale;

/** The client library and group protocol of a transactional workload. */
public enum TransactionClient {
    GRPC,
    KAFKA_CLASSIC,
    KAFKA_CONSUMER;

    public TransactionalClients with(ClientProfile profile) {
        return this == GRPC
                ? new GrpcTransactionalClients(profile)
                : new KafkaTransactionalClients(this == KAFKA_CLASSIC, profile);
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** The one with this name in the scripts, anonymous and with short timeouts. */
    public static TransactionalClients named(String name) {
        return valueOf(name.toUpperCase(Locale.ROOT).replace('-', '_')).with(ClientProfile.PLAIN);
    }
}
