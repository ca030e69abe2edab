package io.kq.broker.config.translation;

import io.kq.runtime.text.Property;
import java.util.regex.Matcher;

/**
 * A container that may be the only broker of its ZooKeeper.
 *
 * @param connect the line {@code zookeeper.connect}, with one server
 * @param name differs between the brokers of a cluster
 */
public record ZooKeeperBroker(Property connect, String name) {

    /**
     * Kafka requires unique ids and addresses. A host name changes with the container, so it comes
     * last.
     */
    static ZooKeeperBroker of(Property connect, KafkaFile file, String hostName) {
        String id = QuorumTranslation.brokerId(file);
        if (!id.matches("|-1")) {
            return new ZooKeeperBroker(connect, id);
        }
        String advertised = file.value("advertised.listeners");
        String addresses = advertised.isEmpty() ? file.value("listeners") : advertised;
        return new ZooKeeperBroker(
                connect,
                addresses.replaceAll(
                        "://(0\\.0\\.0\\.0)?:", Matcher.quoteReplacement("://" + hostName + ":")));
    }

    /** Whether it is the one broker that may start alone without asking ZooKeeper. */
    public boolean isFirst() {
        return name.equals(QuorumTranslation.FIRST_CONTAINER);
    }
}
