package io.kq.system.operator;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.concurrent.TimeUnit.MILLISECONDS;

import io.kq.protocol.TopicPartition;
import io.kq.runtime.Clock;
import io.kq.runtime.Threads;
import io.kq.system.driver.transaction.TransactionalClients;
import io.kq.system.faults.transaction.KafkaTransactionalClients;
import io.kq.system.operator.Contents.Written;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ScheduledExecutorService;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;

/** The Kafka producers of one cluster. They stay open from step to step. */
final class Producers implements AutoCloseable {

    /** Well beyond the retention of a queue. */
    static final Duration JOB_DELAY = Duration.ofSeconds(8);

    /** Marks the jobs that workers reject. */
    static final String BAD_JOB = "bad-job";

    private static final long LOCAL_PAUSE_MILLIS = 300;

    private final Site site;
    private final Ledger ledger;
    private final KafkaProducer<String, String> old;
    private final TransactionalClients.Producer transactional;
    private final ScheduledExecutorService background = Threads.scheduler("local-producer");

    /** Its sequence numbers are so low that a broker can mistake them for duplicates. */
    private KafkaProducer<String, String> young;

    Producers(Site site, Ledger ledger) {
        this.site = site;
        this.ledger = ledger;
        old = idempotent();
        young = idempotent();
        transactional =
                new KafkaTransactionalClients(false, site.profile(Site.ADMIN))
                        .producer(site.bootstrap(), "checkout", Duration.ofMinutes(1));
        transactional.init();
        Contents local = site.model.topic(site.localTopic);
        var _ =
                background.scheduleWithFixedDelay(
                        () -> writeLocal(local), 0, LOCAL_PAUSE_MILLIS, MILLISECONDS);
    }

    /** A send can fail while the nodes are stopped. Its record is then not owed. */
    private void writeLocal(Contents local) {
        var _ = send(old, site.localTopic, 0, "local").thenAccept(local::add);
    }

    private KafkaProducer<String, String> idempotent() {
        Map<String, Object> settings = site.kafkaSettings(Site.ADMIN);
        settings.put("delivery.timeout.ms", 40_000);
        return new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer());
    }

    void restartYoungProducer() {
        young.close(Duration.ZERO);
        young = idempotent();
    }

    /** Writes a few records to each topic of the applications. All must be acknowledged. */
    void writeRound() {
        List<String> orders = site.model.writable(Kind.ORDERS);
        List<CompletableFuture<?>> sent = new ArrayList<>();
        for (int partition = 0; partition < Kind.PARTITIONS; partition++) {
            for (String topic : orders) {
                Contents contents = site.model.topic(topic);
                sent.add(send(young, topic, partition, "young").thenAccept(contents::add));
                sent.add(send(old, topic, partition, "old").thenAccept(contents::add));
            }
            for (String topic : site.model.writable(Kind.JOBS)) {
                sent.add(schedule(topic, partition, "job", Duration.ZERO));
                sent.add(schedule(topic, partition, partition == 0 ? "job" : BAD_JOB, JOB_DELAY));
            }
        }
        sent.forEach(CompletableFuture::join);
        if (!orders.isEmpty()) {
            transact(orders, "aborted").forEach(record -> ledger.aborted.add(record.value()));
            transactional.abort();
            List<Written> committed = transact(orders, "committed");
            transactional.commit();
            for (int i = 0; i < orders.size(); i++) {
                site.model.topic(orders.get(i)).add(committed.get(i));
            }
        }
    }

    /** Begins a transaction, and writes one record to each topic. */
    private List<Written> transact(List<String> topics, String writer) {
        transactional.begin();
        List<CompletableFuture<Written>> sent = new ArrayList<>();
        for (String topic : topics) {
            String value = ledger.newValue(writer);
            byte[] bytes = value.getBytes(UTF_8);
            sent.add(
                    transactional
                            .send(new TopicPartition(topic, 0), bytes, bytes)
                            .thenApply(offset -> new Written(value, 0, offset, 0)));
        }
        return sent.stream().map(CompletableFuture::join).toList();
    }

    CompletableFuture<?> schedule(String topic, int partition, String writer, Duration delay) {
        long dueMillis = Clock.system().epochMillis() + delay.toMillis();
        ProducerRecord<String, String> job = record(topic, partition, writer);
        job.headers().add("kq.deliver.at", Long.toString(dueMillis).getBytes(UTF_8));
        return send(old, job, dueMillis).thenAccept(site.model.topic(topic)::add);
    }

    private CompletableFuture<Written> send(
            KafkaProducer<String, String> producer, String topic, int partition, String writer) {
        return send(producer, record(topic, partition, writer), 0);
    }

    /** Its key is unique too, so compaction must keep it. */
    private ProducerRecord<String, String> record(String topic, int partition, String writer) {
        String value = ledger.newValue(writer);
        return new ProducerRecord<>(topic, partition, value, value);
    }

    private static CompletableFuture<Written> send(
            KafkaProducer<String, String> producer,
            ProducerRecord<String, String> record,
            long dueMillis) {
        CompletableFuture<Written> written = new CompletableFuture<>();
        var _ =
                producer.send(
                        record,
                        (stored, failure) -> {
                            if (failure == null) {
                                written.complete(
                                        new Written(
                                                record.value(),
                                                stored.partition(),
                                                stored.offset(),
                                                dueMillis));
                            } else {
                                written.completeExceptionally(
                                        new AssertionError("failed to send " + record, failure));
                            }
                        });
        return written;
    }

    @Override
    public void close() {
        background.shutdownNow();
        old.close(Duration.ZERO);
        young.close(Duration.ZERO);
        transactional.close();
    }
}
