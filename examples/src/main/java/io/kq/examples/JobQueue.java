package io.kq.examples;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.kq.client.ClientConfig;
import io.kq.client.Delivery;
import io.kq.client.KqAdmin;
import io.kq.client.KqConsumer.Position;
import io.kq.client.KqProducer;
import io.kq.client.KqShareConsumer;
import io.kq.client.ProducerConfig;
import io.kq.client.ProducerRecord;
import io.kq.client.admin.ConfigResource;
import io.kq.client.admin.NewTopic;
import io.kq.client.admin.ShareGroupDescription;
import io.kq.client.share.ShareConfig;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.TopicPartition;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.ForkJoinPool;
import java.util.stream.Stream;

/**
 * A job queue: four workers share one partition. One job fails once and is retried. Another always
 * fails, and becomes a dead letter at the delivery limit.
 *
 * <p>Usage: {@code examples/run.sh JobQueue [HOST:PORT]}.
 */
public final class JobQueue {

    private static final String TOPIC = "thumbnails";
    private static final String DEAD_LETTERS = "dlq.thumbnails";
    private static final String GROUP = "resizers";
    private static final int JOBS = 20;
    private static final int WORKERS = 4;

    private final ClientConfig client;
    private final KqAdmin admin;
    private final Set<String> done = ConcurrentHashMap.newKeySet();

    private JobQueue(ClientConfig client, KqAdmin admin) {
        this.client = client;
        this.admin = admin;
    }

    /** Exits with 1 if the cluster rejects something. */
    public static void main(String[] arguments) {
        ClientConfig client =
                ClientConfig.of(arguments.length > 0 ? arguments[0] : "127.0.0.1:9092");
        try (KqAdmin admin = KqAdmin.open(client)) {
            new JobQueue(client, admin).run();
        } catch (CompletionException | RejectedException failure) {
            Throwable why = failure.getCause() == null ? failure : failure.getCause();
            System.err.println("error: " + why.getMessage());
            System.exit(1);
        }
    }

    private void run() {
        createQueue();
        try (KqProducer producer = KqProducer.open(client, ProducerConfig.defaults())) {
            for (int job = 1; job <= JOBS; job++) {
                producer.send(ProducerRecord.of(TOPIC, ("image-" + job).getBytes(UTF_8))).join();
            }
        }
        Executor threads = new ForkJoinPool(WORKERS);
        Stream.generate(() -> CompletableFuture.runAsync(this::work, threads))
                .limit(WORKERS)
                .toList()
                .forEach(CompletableFuture::join);
        ShareGroupDescription.Partition progress = progress();
        System.out.println(WORKERS + " workers finished " + done.size() + " of " + JOBS + " jobs");
        System.out.println(
                "redeliveries: "
                        + progress.redeliveries()
                        + ", dead letters: "
                        + progress.deadLetters());
        System.out.println("next: kq dead-letters list " + GROUP);
    }

    private void createQueue() {
        create(TOPIC, Map.of());
        create(DEAD_LETTERS, Map.of("errors.deadletterqueue.group.enable", "true"));
        admin.alterConfigs(
                        ConfigResource.group(GROUP),
                        Map.of(
                                "share.delivery.count.limit", Optional.of("3"),
                                "errors.deadletterqueue.topic.name", Optional.of(DEAD_LETTERS),
                                "errors.deadletterqueue.copy.record.enable", Optional.of("true")),
                        false)
                .join();
        // The group starts where the topic ends now, however late its first worker comes.
        Map<TopicPartition, Long> end =
                admin.listOffsets(Map.of(new TopicPartition(TOPIC, 0), Position.LATEST)).join();
        admin.shareGroups().setOffsets(GROUP, end, false).join();
    }

    private void create(String topic, Map<String, String> configs) {
        admin.createTopic(new NewTopic(topic, 1, 0, List.of(), configs, true, false)).join();
    }

    /** One job at a time, so that no job waits behind a slow one while other workers are idle. */
    private void work() {
        ShareConfig config = ShareConfig.of(GROUP, TOPIC).withRecordsMax(1);
        try (KqShareConsumer queue = KqShareConsumer.open(client, config)) {
            while (true) {
                List<Delivery> jobs = queue.poll(Duration.ofMillis(200));
                if (jobs.isEmpty() && progress().backlog() == 0) {
                    return;
                }
                jobs.forEach(this::process);
                commit(queue);
            }
        }
    }

    private void process(Delivery job) {
        String image = new String(job.record().value(), UTF_8);
        boolean fails =
                image.equals("image-13") || (image.equals("image-7") && job.deliveryCount() == 1);
        if (fails) {
            job.release();
        } else {
            done.add(image);
            job.accept();
        }
    }

    private static void commit(KqShareConsumer queue) {
        try {
            queue.commit();
        } catch (RejectedException failure) {
            // A lost lock means that the job is delivered again, so it must be safe to repeat.
            if (failure.code() != ErrorCode.INVALID_RECORD_STATE) {
                throw failure;
            }
        }
    }

    private ShareGroupDescription.Partition progress() {
        return admin.shareGroups().describe(GROUP).join().partitions().get(0);
    }
}
