package io.kq.system.queues;

import static io.kq.runtime.Eventually.eventually;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.kq.client.ClientConfig;
import io.kq.client.Delivery;
import io.kq.client.KqAdmin;
import io.kq.client.KqProducer;
import io.kq.client.KqShareConsumer;
import io.kq.client.ProducerConfig;
import io.kq.client.ProducerRecord;
import io.kq.client.RecordHeader;
import io.kq.client.admin.ConfigResource;
import io.kq.client.admin.NewTopic;
import io.kq.client.admin.ShareGroupDescription;
import io.kq.client.share.ShareConfig;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.ToLongFunction;

/** A topic and a share group of the same name, which starts at the earliest offset. */
record Queue(ClientConfig client, KqAdmin admin, String name, int partitionCount) {

    /**
     * Call it last: a node that leads the topic has all earlier changes, but not yet the later
     * ones.
     */
    Queue create(Map<String, String> topicConfigs) {
        configure(Map.of("share.auto.offset.reset", "earliest"));
        admin.createTopic(
                        new NewTopic(
                                name, partitionCount, 0, List.of(), topicConfigs, false, false))
                .join();
        return this;
    }

    void configure(Map<String, String> configs) {
        Map<String, Optional<String>> changes = new HashMap<>();
        configs.forEach((key, value) -> changes.put(key, Optional.of(value)));
        admin.alterConfigs(ConfigResource.group(name), changes, false).join();
    }

    void addDeadLetterTopic(boolean copies) {
        Map<String, String> optIn = Map.of("errors.deadletterqueue.group.enable", "true");
        admin.createTopic(new NewTopic("dlq." + name, 1, 0, List.of(), optIn, false, false)).join();
        configure(
                Map.of(
                        "errors.deadletterqueue.topic.name",
                        "dlq." + name,
                        "errors.deadletterqueue.copy.record.enable",
                        Boolean.toString(copies)));
    }

    /** Sends "job-0" and so on to the partitions in turn. */
    void produce(int count) {
        try (KqProducer producer = KqProducer.open(client, ProducerConfig.defaults())) {
            List<CompletableFuture<?>> sends = new ArrayList<>();
            for (int i = 0; i < count; i++) {
                sends.add(
                        producer.send(
                                new ProducerRecord(
                                        name,
                                        i % partitionCount,
                                        ("key-" + i).getBytes(UTF_8),
                                        ("job-" + i).getBytes(UTF_8),
                                        List.of(new RecordHeader("trace", new byte[] {'t'})),
                                        -1)));
            }
            sends.forEach(CompletableFuture::join);
        }
    }

    KqShareConsumer consumer() {
        return KqShareConsumer.open(client, ShareConfig.of(name, name));
    }

    static List<Delivery> take(KqShareConsumer consumer, int count) {
        List<Delivery> taken = new ArrayList<>();
        eventually(
                count + " deliveries",
                () -> {
                    taken.addAll(consumer.poll(count - taken.size(), Duration.ofMillis(200)));
                    return taken.size() == count;
                });
        return taken;
    }

    static String text(Delivery delivery) {
        return new String(delivery.record().value(), UTF_8);
    }

    ShareGroupDescription describe() {
        return admin.shareGroups().describe(name).join();
    }

    long total(ToLongFunction<ShareGroupDescription.Partition> figure) {
        return describe().partitions().stream().mapToLong(figure).sum();
    }
}
