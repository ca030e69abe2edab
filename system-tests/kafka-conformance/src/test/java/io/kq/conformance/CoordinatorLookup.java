package io.kq.conformance;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.PartitionInfo;
import org.apache.kafka.common.internals.Topic;
import org.apache.kafka.common.test.ClusterInstance;

/**
 * Tells the failover tests which broker to stop. They take the leader of {@code __consumer_offsets}
 * for the coordinator, and kq has no such topic.
 */
final class CoordinatorLookup {

    private CoordinatorLookup() {}

    /**
     * The same consumer, except that {@code partitionsFor} that topic names the broker which the
     * cluster reports as the coordinator of the consumer's group.
     */
    @SuppressWarnings("unchecked")
    static <K, V> Consumer<K, V> addTo(Consumer<K, V> consumer, ClusterInstance cluster) {
        InvocationHandler handler =
                (proxy, method, arguments) -> {
                    if (method.getName().equals("partitionsFor")
                            && Topic.GROUP_METADATA_TOPIC_NAME.equals(arguments[0])) {
                        return List.of(
                                ledByCoordinator(consumer.groupMetadata().groupId(), cluster));
                    }
                    try {
                        return method.invoke(consumer, arguments);
                    } catch (InvocationTargetException e) {
                        throw e.getTargetException();
                    }
                };
        return (Consumer<K, V>)
                Proxy.newProxyInstance(
                        Consumer.class.getClassLoader(), new Class<?>[] {Consumer.class}, handler);
    }

    private static PartitionInfo ledByCoordinator(String groupId, ClusterInstance cluster)
            throws InterruptedException, ExecutionException {
        try (Admin admin = cluster.admin()) {
            Node coordinator =
                    admin.describeConsumerGroups(List.of(groupId))
                            .all()
                            .get()
                            .get(groupId)
                            .coordinator();
            Node[] replicas = {coordinator};
            return new PartitionInfo(
                    Topic.GROUP_METADATA_TOPIC_NAME, 0, coordinator, replicas, replicas);
        }
    }
}
