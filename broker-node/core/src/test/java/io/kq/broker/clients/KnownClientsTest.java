package io.kq.broker.clients;

import static org.assertj.core.api.Assertions.assertThat;

import io.kq.broker.clients.KnownClient.Snapshot;
import io.kq.runtime.ManualClock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

class KnownClientsTest {

    private static final int BYTES_MAX = 20_000;
    private static final Duration OVER_A_DAY = Duration.ofHours(25);

    private final ManualClock clock = new ManualClock();
    private final KnownClients all =
            new KnownClients(BYTES_MAX, topic -> !topic.equals("gone"), clock);

    private static ClientKey key(String clientId) {
        return new ClientKey("alice", "10.0.0.1", clientId, "kafka", "lib/1");
    }

    private KnownClient client(ConnectionClients connection, String clientId) {
        return connection.find(all, key(clientId)).orElseThrow();
    }

    private List<Snapshot> listed() {
        return all.list().clients().toList();
    }

    @Test
    void aClientSumsItsConnectionsAndOutlivesThemByADay() {
        try (ConnectionClients first = new ConnectionClients();
                ConnectionClients second = new ConnectionClients()) {
            client(first, "app").received(10);
            client(second, "app").received(5);
            assertThat(listed()).extracting(Snapshot::connections).containsExactly(2);
        }
        clock.advance(Duration.ofHours(23));
        assertThat(listed()).extracting(Snapshot::receivedBytes).containsExactly(15L);

        clock.advance(Duration.ofHours(2));
        assertThat(listed()).isEmpty();
    }

    @Test
    void aTopicExpiresUnlessAStreamStillReadsIt() {
        KnownClient client = client(new ConnectionClients(), "app");
        client.produces("written");
        client.produces("gone");
        Runnable endStream = client.openStream("idle");
        assertThat(listed().get(0).produced()).containsExactly("written");

        clock.advance(OVER_A_DAY);
        assertThat(listed().get(0).produced()).isEmpty();
        endStream.run();
        assertThat(listed().get(0).consumed()).containsExactly("idle");

        clock.advance(OVER_A_DAY);
        assertThat(listed().get(0).consumed()).isEmpty();
    }

    @Test
    void whatDoesNotFitIsReported() {
        try (ConnectionClients early = new ConnectionClients()) {
            client(early, "early").received(1);
            clock.advance(Duration.ofHours(1));
        }
        KnownClient greedy = client(new ConnectionClients(), "greedy");
        for (int i = 0; i < 200; i++) {
            greedy.consumes("topic-" + i);
        }
        assertThat(listed()).extracting(Snapshot::moreTopics).containsExactly(true);
        assertThat(all.list().sinceMillis()).isEqualTo(clock.epochMillis());
        assertThat(all.list().complete()).isTrue();

        assertThat(new ConnectionClients().find(all, key("late"))).isEmpty();
        assertThat(all.list().complete()).isFalse();
    }

    @Test
    void theHeapIsLimitedAndAllOfItIsReturned() {
        Random random = new Random(1);
        List<ConnectionClients> open = new ArrayList<>(List.of(new ConnectionClients()));
        List<KnownClient> seen = new ArrayList<>(List.of(client(open.get(0), "first")));
        for (int step = 0; step < 20_000; step++) {
            int index = random.nextInt(open.size());
            switch (random.nextInt(5)) {
                case 0 -> open.set(index, new ConnectionClients()).close();
                case 1 ->
                        open.get(index)
                                .find(all, key("x".repeat(random.nextInt(400))))
                                .ifPresent(seen::add);
                case 2 -> clock.advance(Duration.ofMinutes(random.nextInt(30)));
                default ->
                        seen.get(Math.max(0, seen.size() - 1 - random.nextInt(40)))
                                .produces("t" + random.nextInt(50));
            }
            if (step % 2000 == 0) {
                open.add(new ConnectionClients());
            }
            assertThat(all.bytes()).isBetween(0L, (long) BYTES_MAX);
        }
        open.forEach(ConnectionClients::close);
        clock.advance(OVER_A_DAY);

        assertThat(listed()).isEmpty();
        assertThat(all.bytes()).isZero();
    }
}
