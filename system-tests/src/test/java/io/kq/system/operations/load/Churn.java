package io.kq.system.operations.load;

import static io.kq.runtime.Eventually.eventually;
import static io.kq.system.harness.ClusterUnderLoad.TIMEOUT;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.kq.client.KqAdmin;
import io.kq.client.admin.ConfigResource;
import io.kq.client.admin.NewTopic;
import io.kq.client.group.GroupOffset;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.TopicPartition;
import io.kq.system.driver.ClientProfile;
import io.kq.system.driver.Progress;
import io.kq.system.driver.queue.GrpcQueueClient;
import io.kq.system.driver.queue.QueueClient;
import io.kq.system.driver.transaction.Topics;
import io.kq.system.driver.transaction.TransactionalClients;
import io.kq.system.faults.queue.KafkaQueueClient;
import io.kq.system.faults.transaction.TransactionClient;
import io.kq.system.history.QueueEvent.Answer;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Rounds in which new clients use a new topic, transactional id, consumer group and share group.
 * Each round deletes or abandons all of them, so the nodes have nothing to keep for long.
 */
public final class Churn implements AutoCloseable {
    /** Outlives the producers that use it. Its retention keeps it small. */
    private static final TopicPartition LASTING = new TopicPartition(Topics.LEDGER, 0);

    private static final Duration POLL = Duration.ofMillis(200);

    private final List<String> bootstrap;
    private final ClientProfile profile;
    private final KqAdmin admin;

    public Churn(List<String> bootstrap, ClientProfile profile) {
        this.bootstrap = bootstrap;
        this.profile = profile;
        admin = KqAdmin.open(profile.client(bootstrap, "churn"));
        create(LASTING.topic(), Map.of("segment.bytes", "4096", "retention.bytes", "4096"));
    }

    /** Any thread. No round meets a fault, so every error is thrown. */
    public void round(TransactionClient library, String name) {
        TransactionalClients clients = library.with(profile);
        create(name, Map.of("remote.storage.enable", "true"));
        try (TransactionalClients.Producer producer = clients.producer(bootstrap, name, TIMEOUT)) {
            producer.init();
            produce(producer, name);
            consume(clients, producer, name);
        }
        String queue = name + "-queue";
        work(
                library == TransactionClient.GRPC
                        ? new GrpcQueueClient(profile)
                        : new KafkaQueueClient(profile),
                queue,
                name);
        for (String group : List.of(name, queue)) {
            eventually(
                    "the deletion of " + group,
                    () -> {
                        // A member that did not leave keeps its group until its session expires.
                        Progress.await(POLL, () -> false);
                        return admin.deleteGroup(group).thenApply(done -> true).join();
                    });
        }
        setOffsetReset(queue, Optional.empty());
        admin.deleteTopic(name).join();
        admin.deletedTopics().purge(name, Optional.empty()).join();
    }

    /**
     * Any thread. Cheap changes of the coordination shards, so that their logs are purged often.
     */
    public void useGroup(String name) {
        admin.setGroupOffsets(name, Map.of(LASTING, GroupOffset.of(0)), false).join();
        admin.deleteGroup(name).join();
    }

    /** Any thread. The same for the metadata log. */
    public void useConfig(String group) {
        setOffsetReset(group, Optional.of("earliest"));
        setOffsetReset(group, Optional.empty());
    }

    private void create(String topic, Map<String, String> configs) {
        admin.createTopic(new NewTopic(topic, 3, 3, List.of(), configs, false, false)).join();
    }

    private static void produce(TransactionalClients.Producer producer, String topic) {
        byte[] bytes = topic.getBytes(UTF_8);
        producer.begin();
        for (TopicPartition partition : List.of(LASTING, new TopicPartition(topic, 0))) {
            producer.send(partition, bytes, bytes).join();
        }
        producer.commit();
    }

    private void consume(
            TransactionalClients clients, TransactionalClients.Producer producer, String name) {
        try (TransactionalClients.Member member = clients.member(bootstrap, name, name, name)) {
            eventually("the record of " + name, () -> !member.poll(POLL).records().isEmpty());
            producer.begin();
            producer.sendOffsets(
                    Map.of(new TopicPartition(name, 0), 1L),
                    member.poll(Duration.ZERO).membership());
            producer.commit();
        }
    }

    private void work(QueueClient client, String queue, String topic) {
        setOffsetReset(queue, Optional.of("earliest"));
        try (QueueClient.Member member = client.join(bootstrap, queue, queue, Set.of(topic))) {
            eventually("the job of " + queue, () -> !member.poll(POLL).isEmpty());
            member.acknowledge(List.of(Answer.ACCEPT));
        } catch (RejectedException abruptClose) {
            if (abruptClose.code() != ErrorCode.UNREACHABLE) {
                throw abruptClose;
            }
        }
    }

    private void setOffsetReset(String queue, Optional<String> value) {
        admin.alterConfigs(
                        ConfigResource.group(queue),
                        Map.of("share.auto.offset.reset", value),
                        false)
                .join();
    }

    @Override
    public void close() {
        admin.close();
    }
}
